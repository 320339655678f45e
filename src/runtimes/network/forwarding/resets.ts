/**
 * Resets forwarded connections at both ends, also idle ones. The receiver's kernel aborts its
 * socket, and sends the sender a reset.
 */
import type { HostId, Link, NodeId } from '../../../core/model/ids.ts';
import { inNetwork, type Namespaces } from '../namespaces/namespaces.ts';
import { markOf } from './rules.ts';

/** It prints the sockets that it has closed, and skips in silence what the kernel cannot close. */
const closeSockets = ['ss', '--kill', '--tcp', '--numeric', '--no-header'];

/** Opens a socket, and lets `ss` close it. */
const trialProgram = `
const server = require('node:net').createServer().listen(0, '127.0.0.1', () => {
  const [file, ...args] = process.argv.slice(1);
  const filter = ['--listening', 'fwmark = 0 and sport = :' + server.address().port];
  require('node:child_process').spawnSync(file, [...args, ...filter], { stdio: 'inherit' });
  process.exit();
});`;

let trial: Promise<boolean> | undefined;

/** It needs `ss`, and a kernel with CONFIG_INET_DIAG_DESTROY. One trial serves the process. */
export const canResetConnections = ({ hub }: Namespaces): Promise<boolean> =>
  (trial ??= inNetwork(hub, [process.execPath, '-e', trialProgram, '--', ...closeSockets]).then(
    (closed) => closed !== '',
    () => false,
  ));

/** Resolves with the number of connections that were reset. */
export async function resetConnections(
  { nodes }: Namespaces,
  hosts: readonly HostId[],
  links: readonly Link[],
): Promise<number> {
  const resetAt = async ([receiver, inbound]: [NodeId, Link[]]): Promise<number> => {
    const filter = inbound.map(({ from }) => `fwmark = ${markOf(hosts, from)}`).join(' or ');
    const closed = await inNetwork(nodes.get(receiver)!, [...closeSockets, filter]);
    return closed.split('\n').filter(Boolean).length;
  };
  const byReceiver = Map.groupBy(links, ({ to }) => to);
  const counts = await Promise.all(Array.from(byReceiver, resetAt));
  return counts.reduce((sum, count) => sum + count, 0);
}
