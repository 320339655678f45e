/**
 * A session with one ZooKeeper server, as far as registers need it. The messages are those of
 * `zookeeper.jute` in ZooKeeper's source. It never reconnects or resends.
 */
import { connect } from 'node:net';
import { SessionError } from '../../core/model/error-registry.ts';
import { info } from '../../core/seams/client.ts';
import type { Address } from '../../core/seams/system.ts';
import { closeWith } from '../lifetime.ts';

interface Znode {
  readonly data: string;
  readonly version: number;
  /** The transaction that last changed its data. */
  readonly modifiedZxid: number;
}

export interface ZooKeeperConnection {
  /** Undefined if there is no such znode. */
  get(path: string): Promise<Znode | undefined>;
  /** Their names; none if there is no such znode. */
  children(path: string): Promise<string[]>;
  /** False if there is no such znode, or if it has another version than the given one. */
  set(path: string, data: string, version?: number): Promise<boolean>;
  /** False if the znode exists. */
  create(path: string, data: string): Promise<boolean>;
  /** The server catches up with its leader. */
  sync(path: string): Promise<void>;
  /** Closes the session. */
  end(): Promise<void>;
  readonly isOpen: () => boolean;
}

/** `ZooDefs.OpCode` and `KeeperException.Code`. */
const opCodes = { create: 1, getData: 4, setData: 5, getChildren: 8, sync: 9, closeSession: -11 };
const errors = { noNode: -101, badVersion: -103, nodeExists: -110 };

const sessionTimeoutMs = 10_000;
const anyVersion = -1;
/** A reply begins with the request's number, a transaction id and the error code. */
const errorOffset = 12;
const payloadOffset = 16;
/** In a `Stat`, two transaction ids and two times come first. */
const versionOffset = 32;
const modifiedZxidOffset = 8;
const noWatch = Buffer.of(0);

export async function openZooKeeper(
  address: Address,
  lifetime: AbortSignal,
): Promise<ZooKeeperConnection> {
  const { exchange, isOpen } = openFrames(address, lifetime);
  // The protocol's version, the last transaction seen, the timeout, and no session to resume.
  await exchange([int(0), long(0), int(sessionTimeoutMs), long(0), bytes(Buffer.alloc(16))]).catch(
    () => Promise.reject(new SessionError('not-connected', 'it is down, or has no quorum')),
  );

  let requests = 0;
  /** Resolves to undefined for one of the `expected` errors. */
  async function call(opCode: number, fields: readonly Buffer[], expected: readonly number[]) {
    requests += 1;
    const reply = await exchange([int(requests), int(opCode), ...fields]);
    const code = reply.readInt32BE(errorOffset);
    if (code === 0) return reply.subarray(payloadOffset);
    if (expected.includes(code)) return undefined;
    throw info(`ZooKeeper error ${code}`);
  }

  return {
    async get(path) {
      const reply = await call(opCodes.getData, [text(path), noWatch], [errors.noNode]);
      if (reply === undefined) return undefined;
      const statOffset = 4 + reply.readInt32BE();
      const version = reply.readInt32BE(statOffset + versionOffset);
      const modifiedZxid = Number(reply.readBigInt64BE(statOffset + modifiedZxidOffset));
      return { data: reply.toString('utf8', 4, statOffset), version, modifiedZxid };
    },
    async children(path) {
      const reply = await call(opCodes.getChildren, [text(path), noWatch], [errors.noNode]);
      return reply === undefined ? [] : stringsIn(reply);
    },
    async set(path, data, version = anyVersion) {
      const fields = [text(path), text(data), int(version)];
      const reply = await call(opCodes.setData, fields, [errors.noNode, errors.badVersion]);
      return reply !== undefined;
    },
    async create(path, data) {
      const openAcl = [int(1), int(31), text('world'), text('anyone')];
      const persistent = int(0);
      const fields = [text(path), text(data), ...openAcl, persistent];
      return (await call(opCodes.create, fields, [errors.nodeExists])) !== undefined;
    },
    sync: async (path) => void (await call(opCodes.sync, [text(path)], [])),
    end: async () => void (await call(opCodes.closeSession, [], [])),
    isOpen,
  };
}

/** A vector of strings: their number, and then each with its length in front. */
function stringsIn(reply: Buffer): string[] {
  const strings: string[] = [];
  for (let offset = 4; strings.length < reply.readInt32BE();) {
    const end = offset + 4 + reply.readUInt32BE(offset);
    strings.push(reply.toString('utf8', offset + 4, end));
    offset = end;
  }
  return strings;
}

/** Messages with their length in front. Replies come in the order of the requests. */
function openFrames({ host, port }: Address, lifetime: AbortSignal) {
  const socket = connect({ host, port, noDelay: true });
  const waiting: PromiseWithResolvers<Buffer>[] = [];
  let received = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
    while (received.length >= 4 && received.length >= 4 + received.readUInt32BE()) {
      const end = 4 + received.readUInt32BE();
      waiting.shift()?.resolve(received.subarray(4, end));
      received = received.subarray(end);
    }
  });
  socket.on('error', () => {}); // `close` follows.
  socket.on('close', () => {
    for (const { reject } of waiting.splice(0)) reject(new SessionError('connection-lost'));
  });
  closeWith(lifetime, () => socket.destroy());

  function exchange(fields: readonly Buffer[]): Promise<Buffer> {
    if (!socket.writable) return Promise.reject(new SessionError('not-sent'));
    const reply = Promise.withResolvers<Buffer>();
    waiting.push(reply);
    socket.write(bytes(Buffer.concat(fields)));
    return reply.promise;
  }
  return { exchange, isOpen: () => socket.writable };
}

function int(value: number): Buffer {
  const encoded = Buffer.alloc(4);
  encoded.writeInt32BE(value);
  return encoded;
}

const long = (value: number): Buffer => Buffer.concat([int(0), int(value)]);
const bytes = (value: Buffer): Buffer => Buffer.concat([int(value.length), value]);
const text = (value: string): Buffer => bytes(Buffer.from(value));
