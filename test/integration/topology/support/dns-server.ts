import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';

const PORT = 5353;
const HEADER_BYTES = 12;
/** The type and class that follow the name in a DNS question. */
const TAIL_BYTES = 4;
const TYPE_A = 1;
const NO_ERROR = 0x8180;
const TTL_S = 30;

/** Registers a function that frees a resource. The default is to do so when the test finishes. */
export type Defer = (close: () => void) => void;

/** A minimal DNS server for A records. It stands in for the cluster's DNS. */
export class DnsServer {
  /** Listens on port 5353 of `host`. The names in `addresses` end with a dot. */
  static async serve(
    host: string,
    addresses: Readonly<Record<string, string>>,
    defer: Defer = onTestFinished,
  ): Promise<DnsServer> {
    const socket = createSocket('udp4');
    socket.on('message', (question, { port, address }) => socket.send(answer(question, addresses), port, address));
    socket.bind(PORT, host);
    await once(socket, 'listening');
    defer(() => void socket.close());
    return new DnsServer(`${host}:${PORT}`);
  }

  /** @param address the server's `host:port` */
  private constructor(readonly address: string) {}
}

function answer(question: Buffer, addresses: Readonly<Record<string, string>>): Buffer {
  const labels: string[] = [];
  let at = HEADER_BYTES;
  for (let length = question[at]; length; length = question[at]) {
    labels.push(question.toString('latin1', at + 1, at + 1 + length));
    at += length + 1;
  }
  const end = at + 1 + TAIL_BYTES;
  const found = question.readUInt16BE(at + 1) === TYPE_A ? addresses[`${labels.join('.')}.`] : undefined;
  // The flags, and the counts of questions, answers, authority records and additional records.
  const header = [NO_ERROR, 1, found ? 1 : 0, 0, 0].flatMap((word) => [word >> 8, word & 0xff]);
  // A pointer to the question's name, then type, class, TTL, length and address.
  const record = found
    ? [0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, TTL_S, 0, 4, ...found.split('.').map(Number)]
    : [];
  return Buffer.from([...question.subarray(0, 2), ...header, ...question.subarray(HEADER_BYTES, end), ...record]);
}
