const KINDS = ['string', 'counter', 'bits', 'log', 'list', 'set', 'zset', 'geo', 'hash', 'stream'] as const;
type Kind = (typeof KINDS)[number];

/** Few enough keys that commands meet each other, and enough that some keys are left alone until they expire. */
const KEYS_PER_KIND = 40;

/** Draws the arguments of commands from a seed. */
export class ArgumentSource {
  private state: number;
  private kind: Kind = 'string';
  private sequence = 0;

  constructor(seed: number) {
    this.state = seed;
  }

  /** Chooses the kind that `anyKey` uses, so that commands such as RENAME keep each key's type. */
  nextCommand(): void {
    this.kind = this.pick(KINDS);
  }

  /** Both bounds are inclusive. */
  integer(min: number, max: number): number {
    this.state = (Math.imul(this.state, 1_664_525) + 1_013_904_223) >>> 0;
    return min + Math.floor((this.state / 2 ** 32) * (max - min + 1));
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.integer(0, choices.length - 1)] as T;
  }

  key(kind: Kind): string {
    return `${kind}:${this.integer(1, KEYS_PER_KIND)}`;
  }

  anyKey(): string {
    return this.key(this.kind);
  }

  member(): string {
    return this.pick(['m', '']) + this.integer(1, 6);
  }

  /** Long values move a collection out of its compact encoding. */
  value(): string {
    return this.pick([`${++this.sequence}`, `välue${this.sequence}`, `${'x'.repeat(80)}${this.sequence}`]);
  }

  ttlMs(): number {
    return this.integer(1000, 5000);
  }
}

/** Returns a command whose arguments are separated by single spaces. */
export type Generator = (draw: ArgumentSource) => string;

const KEYSPACE: Generator[] = [
  (d) => `PEXPIRE ${d.anyKey()} ${d.ttlMs()}`,
  (d) => `PEXPIRE ${d.anyKey()} ${d.ttlMs()} ${d.pick(['NX', 'XX', 'GT', 'LT'])}`,
  (d) => `EXPIRE ${d.anyKey()} ${d.integer(1, 5)}`,
  (d) => `EXPIRE ${d.anyKey()} 3600`,
  (d) => `EXPIRE ${d.anyKey()} 7200 XX`,
  (d) => `PERSIST ${d.anyKey()}`,
  (d) => `${d.pick(['RENAME', 'RENAMENX'])} ${d.anyKey()} ${d.anyKey()}`,
  (d) => `COPY ${d.anyKey()} ${d.anyKey()} DB ${d.integer(0, 2)} REPLACE`,
  (d) => `MOVE ${d.anyKey()} ${d.integer(0, 2)}`,
  (d) => `${d.pick(['DEL', 'UNLINK', 'TOUCH'])} ${d.anyKey()}`,
  (d) => `PUBLISH channel ${d.value()}`,
];

const STRINGS: Generator[] = [
  (d) => `SET ${d.key('string')} ${d.value()} ${d.pick(['NX', 'XX', 'GET', 'KEEPTTL'])}`,
  (d) => `SET ${d.key('string')} ${d.value()} PX ${d.ttlMs()}`,
  (d) => `SET ${d.key('string')} ${d.value()} IFNE other`,
  (d) => `SET ${d.key('counter')} 1 IFEQ ${d.integer(1, 3)}`,
  (d) => `SETEX ${d.key('string')} ${d.integer(1, 5)} ${d.value()}`,
  (d) => `${d.pick(['MSET', 'MSETNX'])} ${d.key('string')} ${d.value()} ${d.key('string')} ${d.value()}`,
  (d) => `MSETEX 2 ${d.key('string')} ${d.value()} ${d.key('string')} ${d.value()} PX ${d.ttlMs()}`,
  (d) => `${d.pick(['APPEND', 'GETSET', 'SETNX'])} ${d.key('string')} ${d.value()}`,
  (d) => `SETRANGE ${d.key('string')} ${d.integer(0, 20)} ${d.value()}`,
  (d) => `GETEX ${d.key('string')} ${d.pick(['PERSIST', 'EX 3600', `PX ${d.ttlMs()}`])}`,
  (d) => `GETDEL ${d.key('string')}`,
  (d) => `${d.pick(['INCR', 'DECR'])} ${d.key('counter')}`,
  (d) => `${d.pick(['INCRBY', 'INCRBYFLOAT'])} ${d.key('counter')} ${d.integer(-5, 5)}`,
  (d) => `SETBIT ${d.key('bits')} ${d.integer(0, 200)} 1`,
  (d) => `BITFIELD ${d.key('bits')} INCRBY u8 ${d.integer(0, 100)} 7`,
  (d) => `BITOP ${d.pick(['AND', 'OR', 'XOR'])} ${d.key('bits')} ${d.key('bits')} ${d.key('bits')}`,
  (d) => `PFADD ${d.key('log')} ${d.value()}`,
  (d) => `PFMERGE ${d.key('log')} ${d.key('log')}`,
  (d) => `PFCOUNT ${d.key('log')}`,
];

const LISTS: Generator[] = [
  (d) => `${d.pick(['LPUSH', 'RPUSH', 'RPUSHX'])} ${d.key('list')} ${d.value()} ${d.member()} ${d.value()}`,
  (d) => `${d.pick(['LPOP', 'RPOP'])} ${d.key('list')}`,
  (d) => `LMOVE ${d.key('list')} ${d.key('list')} LEFT RIGHT`,
  (d) => `RPOPLPUSH ${d.key('list')} ${d.key('list')}`,
  (d) => `LMPOP 2 ${d.key('list')} ${d.key('list')} LEFT`,
  (d) => `LSET ${d.key('list')} 0 ${d.value()}`,
  (d) => `LINSERT ${d.key('list')} BEFORE ${d.member()} ${d.value()}`,
  (d) => `LREM ${d.key('list')} 1 ${d.member()}`,
  (d) => `LTRIM ${d.key('list')} 0 20`,
  (d) => `SORT ${d.key('set')} ALPHA STORE ${d.key('list')}`,
];

const SETS: Generator[] = [
  (d) => `SADD ${d.key('set')} ${d.member()} ${d.value()}`,
  (d) => `SADD ${d.key('set')} ${d.member()} ${d.member()}`,
  (d) => `SREM ${d.key('set')} ${d.member()}`,
  (d) => `SPOP ${d.key('set')} ${d.integer(1, 2)}`,
  (d) => `SMOVE ${d.key('set')} ${d.key('set')} ${d.member()}`,
  (d) => `${d.pick(['SUNIONSTORE', 'SINTERSTORE', 'SDIFFSTORE'])} ${d.key('set')} ${d.key('set')} ${d.key('set')}`,
  (d) => `ZADD ${d.key('zset')} ${d.integer(-99, 99) / 7} ${d.member()} ${d.integer(0, 9)} ${d.value()}`,
  (d) => `ZADD ${d.key('zset')} GT ${d.integer(0, 9)} ${d.member()}`,
  (d) => `ZINCRBY ${d.key('zset')} 0.1 ${d.member()}`,
  (d) => `${d.pick(['ZPOPMIN', 'ZPOPMAX'])} ${d.key('zset')}`,
  (d) => `ZREM ${d.key('zset')} ${d.member()}`,
  (d) => `ZREMRANGEBYSCORE ${d.key('zset')} 3 4`,
  (d) => `${d.pick(['ZUNIONSTORE', 'ZINTERSTORE', 'ZDIFFSTORE'])} ${d.key('zset')} 2 ${d.key('zset')} ${d.key('zset')}`,
  (d) => `ZRANGESTORE ${d.key('zset')} ${d.key('zset')} 0 5`,
  (d) => `GEOADD ${d.key('geo')} ${d.integer(0, 9)} ${d.integer(40, 49)} ${d.member()}`,
  (d) => `GEOSEARCHSTORE ${d.key('geo')} ${d.key('geo')} FROMLONLAT 5 45 BYRADIUS 2000 km`,
];

const HASHES: Generator[] = [
  (d) => `HSET ${d.key('hash')} ${d.member()} ${d.value()} ${d.member()} 1`,
  (d) => `HSETNX ${d.key('hash')} ${d.member()} ${d.value()}`,
  (d) => `HINCRBY ${d.key('hash')} ${d.member()} 3`,
  (d) => `HINCRBYFLOAT ${d.key('hash')} ${d.member()} 0.5`,
  (d) => `HDEL ${d.key('hash')} ${d.member()}`,
  (d) => `HGETDEL ${d.key('hash')} FIELDS 1 ${d.member()}`,
];

const STREAMS: Generator[] = [
  (d) => `XADD ${d.key('stream')} ${d.integer(1, 3)}-* ${d.member()} ${d.value()}`,
  (d) => `XADD ${d.key('stream')} ${d.pick(['', 'KEEPREF '])}MAXLEN 10 3-* field ${d.value()}`,
  (d) => `XDEL ${d.key('stream')} 3-${d.integer(0, 5)}`,
  (d) => `XDELEX ${d.key('stream')} IDS 1 3-${d.integer(0, 5)}`,
  (d) => `XTRIM ${d.key('stream')} MAXLEN ${d.pick(['5', '~ 5'])}`,
  (d) => `XGROUP CREATE ${d.key('stream')} group 0 MKSTREAM`,
  (d) => `XREADGROUP GROUP group ${d.member()} COUNT 2 STREAMS ${d.key('stream')} >`,
  (d) => `XACK ${d.key('stream')} group 3-${d.integer(0, 5)}`,
  (d) => `XAUTOCLAIM ${d.key('stream')} group ${d.member()} 0 0 COUNT 2`,
];

export const COMMANDS: readonly Generator[] = [
  ...KEYSPACE,
  ...KEYSPACE,
  ...STRINGS,
  ...LISTS,
  ...SETS,
  ...HASHES,
  ...STREAMS,
];

export const FIELD_TTL_COMMANDS: readonly Generator[] = [
  (d) => `HPEXPIRE ${d.key('hash')} ${d.ttlMs()} FIELDS 2 ${d.member()} ${d.member()}`,
  (d) => `HEXPIRE ${d.key('hash')} 3600 XX FIELDS 2 ${d.member()} ${d.member()}`,
  (d) => `HPERSIST ${d.key('hash')} FIELDS 2 ${d.member()} ${d.member()}`,
  (d) => `HSETEX ${d.key('hash')} PX ${d.ttlMs()} FIELDS 2 ${d.member()} ${d.value()} ${d.member()} 1`,
  (d) => `HGETEX ${d.key('hash')} ${d.pick(['PERSIST', 'EX 3600'])} FIELDS 1 ${d.member()}`,
];
