// Connects a site to the other site that `standbyOf` names.
//
//   node bridge.cjs          runs the bridge
//   node bridge.cjs JSON     sends a BridgeCommand to the bridge in this container, and prints its events

import type { BridgeCommand, BridgeEvent } from '../../contract/site.js';
import { runOrSendCommand, serveCommands } from '../runtime/command-socket.js';
import { serveStatus } from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';
import { Bridge, metricsOf } from './bridge.js';
import { type BridgeSettings, readSettings } from './settings.js';

const REQUESTS: readonly string[] = ['promote', 'force-promote', 'demote', 'follow'];

async function run(settings: BridgeSettings): Promise<void> {
  const log = createLogger<BridgeEvent>('bridge');
  const bridge = new Bridge(settings.bridge, log);
  await serveCommands<BridgeCommand>(settings.socket, 'bridge', async (command, reply) => {
    const report = (event: BridgeEvent) => {
      reply(event);
      if (event.event !== 'status') log(event);
    };
    if (command.command === 'status') return report({ event: 'status', status: bridge.status, message: 'status' });
    if (!REQUESTS.includes(command.command)) {
      throw new Error('The bridge does not know this command. Use the release of cdkrs that generated the manifests.');
    }
    report({ event: 'progress', message: await bridge.submit(command, report) });
  });
  await serveStatus(settings.port, () => bridge.status, metricsOf);
  // Every change of a site is a single request to an agent, so the bridge can safely exit at any time.
  process.once('SIGTERM', () => process.exit(0));
  await bridge.run();
}

void runOrSendCommand('bridge', readSettings, run);
