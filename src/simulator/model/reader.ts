import type { RelayedRequest } from './relay.js';
import type { SimulatedServer } from './server.js';
import { SimulatedWriter } from './writer.js';

/** A client that reads the master's whole dataset instead of writing. The ledger checks each result. */
export class SimulatedReader extends SimulatedWriter {
  protected override request(server: SimulatedServer, done: () => void): RelayedRequest {
    return readRequest(server, done);
  }
}

/** Begins a read. `done` is called if the client gets the reply. */
export function readRequest(server: SimulatedServer, done: () => void): RelayedRequest {
  const check = server.world.ledger.beginRead(server);
  return (reply) => {
    const { dataset, loading } = server;
    reply(() => {
      if (!loading) check(dataset);
      done();
    });
  };
}
