/** Linearizable registers on the majorities of three nodes, without a leader. */
import { lookup } from 'node:dns/promises';
import { type IncomingMessage, request as httpRequest } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { openJournal } from '../shared/journal.ts';
import { type Handler, serve } from '../shared/serve.ts';

interface Row {
  readonly key: string;
  readonly value: unknown;
  readonly version: number;
  /** Orders the writes of one version. */
  readonly writer: string;
}

interface Request {
  readonly key: string;
  readonly value?: unknown;
  readonly isFromPeer?: boolean;
  readonly row?: Row;
}

interface Peer {
  readonly host: string;
  readonly port: string;
  firstAddress?: string;
}

const { PEERS = '', PORT = '8080', PEER_PORT, BUG } = process.env;
const peers = PEERS.split(',').map((address): Peer => {
  const [host = '', port = ''] = address.split(':');
  return { host, port };
});

if (BUG === 'needs-all-names')
  for (const { host } of peers)
    await lookup(host).catch(() => sleep(3000).then(() => lookup(host)));

const journal = openJournal<Row>();
const rows = new Map(journal.records.map((row) => [row.key, row]));

const isNewer = (a: Row, b: Row): boolean =>
  a.version > b.version || (a.version === b.version && a.writer > b.writer);

/** Stores the request's row if it is newer, and returns the newest. */
function mergeLocally({ key, row }: Request): Row {
  const stored = rows.get(key) ?? { key, value: null, version: 0, writer: '' };
  if (row === undefined || !isNewer(row, stored)) return stored;
  journal.append(row);
  rows.set(key, row);
  return row;
}

async function mergeAt(peer: Peer, request: Request): Promise<Row> {
  if (BUG === 'keeps-address') peer.firstAddress ??= (await lookup(peer.host, 4)).address;
  const address = { host: peer.firstAddress ?? peer.host, port: peer.port };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    httpRequest({ ...address, method: 'POST', signal: AbortSignal.timeout(700) }, resolve)
      .on('error', reject)
      .end(JSON.stringify({ ...request, isFromPeer: true }));
  });
  if (response.statusCode !== 200) throw new Error(`${peer.host} refused`);
  return (await json(response)) as Row;
}

async function mergeAtMajority(request: Request): Promise<Row> {
  const own = mergeLocally(request);
  const other = await Promise.any(peers.map((peer) => mergeAt(peer, request)));
  return isNewer(other, own) ? other : own;
}

async function read(key: string): Promise<unknown> {
  try {
    const row = await mergeAtMajority({ key });
    // A later read must not return an older row.
    if (row.version > 0) await mergeAtMajority({ key, row });
    return row.value;
  } catch (error) {
    if (BUG === 'reads-alone') return mergeLocally({ key }).value;
    throw error;
  }
}

async function perform(request: Request): Promise<unknown> {
  const { key, value } = request;
  if (request.isFromPeer) return mergeLocally(request);
  if (value === undefined) return read(key);
  const version = (await mergeAtMajority({ key })).version + 1;
  await mergeAtMajority({ key, row: { key, value, version, writer: crypto.randomUUID() } });
  return true;
}

const handle: Handler<Request> = (request, reply) =>
  void perform(request).then(
    (result) => reply(200, result),
    () => reply(504, 'no majority responded'),
  );

for (const port of new Set([PORT, PEER_PORT ?? PORT])) serve(handle, () => ({}), Number(port));
