import { get } from 'node:http';
import type { Container as ContainerSpec, Probe } from 'kubernetes-types/core/v1.js';

export type ProbeKind = 'startup' | 'liveness' | 'readiness';

/** An exec or HTTP probe whose command or URL has been translated for a locally emulated pod. */
export type ProbePlan = { readonly timeoutMs: number } & ({ readonly command: string[] } | { readonly url: string });

/** The pod's address and a function that translates commands for this machine. */
export interface ProbeContext {
  readonly address: string;
  command(words: readonly string[]): string[];
}

/** Translates a probe for a locally emulated pod. Returns undefined unless it is an exec or HTTP probe. */
export function planProbe(
  probe: Probe | undefined,
  container: ContainerSpec,
  context: ProbeContext,
): ProbePlan | undefined {
  const timeoutMs = (probe?.timeoutSeconds ?? 1) * 1000;
  if (probe?.exec) return { timeoutMs, command: context.command(probe.exec.command ?? []) };
  if (!probe?.httpGet) return undefined;
  const { path = '/', port } = probe.httpGet;
  return { timeoutMs, url: `http://${context.address}:${numberOf(port, container)}${path}` };
}

export async function runProbe(probe: ProbePlan, container: ProbedContainer): Promise<boolean> {
  if ('command' in probe) return (await container.execute(probe.command, probe.timeoutMs)).code === 0;
  return runHttpProbe(probe.url, probe.timeoutMs);
}

/** Runs an HTTP probe as the kubelet does: on a new connection, with any status from 200 to 399 as success. */
function runHttpProbe(url: string, timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const request = get(url, { agent: false, signal: AbortSignal.timeout(timeoutMs) }, (response) => {
      const { statusCode = 0 } = response;
      response.resume();
      resolve(statusCode >= 200 && statusCode < 400);
    });
    request.on('error', () => resolve(false));
  });
}

function numberOf(port: string | number, { name, ports = [] }: ContainerSpec): number {
  if (typeof port === 'number') return port;
  const found = ports.find((each) => each.name === port);
  if (found) return found.containerPort;
  throw new Error(`a probe of container '${name}' refers to port '${port}', which the container does not have`);
}

interface ProbedContainer {
  execute(command: string[], timeoutMs: number): Promise<{ readonly code: number | null }>;
}
