/**
 * Registers in the memory of n1, to which the others forward. Only n1 listens at the peer port.
 * With `ELECTION_MS`, it refuses requests for that long, and the others exit unless they can join.
 */
import { createServer } from 'node:net';
import { call, frameOf, onFrame, type Request } from './frames.ts';

const { NODE, HOST, BUG, ELECTION_MS } = process.env;
const leader = { host: 'n1', port: 7001 };
const isLeader = NODE === leader.host;
const values = new Map<string, unknown>();
let hasTable = !ELECTION_MS;
/** Counted from the first request of each kind, so that a slow host cannot hide the refusal. */
const firstRequestMs = new Map<string, number>();

function requireElected(kind: string): void {
  if (!firstRequestMs.has(kind)) firstRequestMs.set(kind, performance.now());
  if (performance.now() - firstRequestMs.get(kind)! < Number(ELECTION_MS))
    throw new Error('no leader');
}

async function lead({ kind, key = '', value }: Request): Promise<unknown> {
  if (kind !== 'get') requireElected(kind);
  if (kind === 'create') hasTable = true;
  if (kind !== 'join' && !hasTable) throw new Error('no table');
  if (kind === 'put') values.set(key, value);
  return values.get(key) ?? null;
}

async function forward(request: Request): Promise<unknown> {
  const { kind, key = '' } = request;
  try {
    const value = await call(leader, request, AbortSignal.timeout(400));
    values.set(key, value);
    return value;
  } catch (error) {
    if (BUG === 'reads-alone' && kind === 'get') return values.get(key) ?? null;
    throw error;
  }
}

if (ELECTION_MS && !isLeader) await forward({ kind: 'join' });

const perform = isLeader ? lead : forward;
for (const port of isLeader ? [7000, leader.port] : [7000])
  createServer((socket) => {
    socket.on('error', () => {});
    onFrame(socket, (request) => {
      perform(request as Request).then(
        (value) => socket.write(frameOf({ value })),
        (error: Error) => socket.write(frameOf({ error: error.message })),
      );
    });
  }).listen(port, HOST);
