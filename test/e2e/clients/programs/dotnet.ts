import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Counting, foldersIn, PAUSE_MS, type Route, snippetVia } from '../counting.js';
import { built, isInstalled, sourceOf } from './built.js';

/**
 * The folders that each contain a StackExchange.Redis.dll and its dependencies, as `dotnet publish` leaves them. They
 * need the .NET SDK 10.
 */
export const DOTNET_CLIENTS = isInstalled('dotnet') ? foldersIn('DOTNET_CLIENTS') : [];

/** Returns the version of StackExchange.Redis in a folder, from the UTF-16 text of the assembly's version resource. */
export function stackExchangeVersion(folder: string): string | undefined {
  const assembly = readFileSync(join(folder, 'StackExchange.Redis.dll'), 'utf16le');
  return /ProductVersion\0+([\d.]+)/.exec(assembly)?.[1];
}

/** Returns a StackExchange.Redis snippet as a program. */
export async function inDotnet(folder: string, route: Route): Promise<Counting> {
  const files = {
    'Counter.csproj': sourceOf('dotnet/Counter.csproj'),
    'Counter.cs': sourceOf('dotnet/Counter.cs', snippetVia(route, 'csharp', 'ConnectionMultiplexer')),
  };
  const options = ['--disable-build-servers', '--output=out', `--property:ClientFolder=${folder}`];
  const program = join(await built(files, ['dotnet', 'build', ...options]), 'out', 'Counter.dll');
  return { files: {}, command: ['dotnet', program, String(PAUSE_MS)] };
}
