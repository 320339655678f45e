/** The status of a ZooKeeper server, from `srvr`: the only command that is always allowed. */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Server, StockStatus } from '../stock-client.ts';

export async function askSrvr(
  { node, address }: Server,
  lifetime: AbortSignal,
): Promise<StockStatus> {
  const socket = connect({ host: address.host, port: address.port, signal: lifetime });
  socket.write('srvr');
  const reply = await text(socket);
  if (reply === '') throw new Error('the connection was closed without a reply to srvr');
  return statusIn(reply, node);
}

/**
 * `Zxid` is the last applied transaction, with its epoch in the upper half. A server has applied
 * only committed ones while it serves a quorum, but not in read-only mode.
 *
 * A new leader sets the zxid to its epoch and a counter of 0 (`Leader.startZkServer`), which is not
 * a transaction and may be taken back. A follower keeps the old epoch until the next write, so
 * only a leader has a generation.
 */
export function statusIn(reply: string, node: string): StockStatus {
  const mode = /^Mode: (leader|standalone|follower|observer)$/m.exec(reply)?.[1];
  if (mode === undefined) return {};
  const zxid = BigInt(/^Zxid: (0x[\da-f]+)$/m.exec(reply)?.[1] ?? 0);
  const isTransaction = BigInt.asUintN(32, zxid) > 0n && Number.isSafeInteger(Number(zxid));
  const leads = mode === 'leader' || mode === 'standalone';
  return {
    ...(leads && { leader: node, generation: Number(zxid >> 32n) }),
    ...(isTransaction && { highWaterMark: Number(zxid) }),
  };
}
