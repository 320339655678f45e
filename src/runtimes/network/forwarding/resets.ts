/**
 * Resets forwarded connections at both ends, also idle ones, with packets as a router sends them.
 * Closing a socket from outside, as `ss --kill` does, gives its owner ECONNABORTED. No network
 * causes that error, so a correct program may treat it as fatal.
 *
 * A reset needs the exact sequence number, which only the ends know. So the hub sends each end a
 * stray packet of the handshake, in the name of the other. The end replies with a challenge ACK
 * (RFC 5961, section 4), and the firewall rejects that with a reset that fits.
 */
import type { Link } from '../../../core/model/ids.ts';
import { inNetwork } from '../namespaces/namespaces.ts';
import type { Network } from '../namespaces/network.ts';
import { readFirewallSets } from '../namespaces/set-elements.ts';
import { challengeAddress, type Connection, forwardingTable, resetRules } from './rules.ts';

/** Sends one SYN to each port from 1 to its argument. The firewall rewrites them. */
const challengeProgram = `
for (let port = 1; port <= Number(process.argv[1]); port++)
  require('node:net').connect(port, '${challengeAddress}').on('error', () => {});
setImmediate(() => process.exit());`;

/** Resolves with the number of connections that were reset. Calls must not overlap. */
export async function resetConnections(
  { namespaces: { hub }, addresses }: Network,
  links: readonly Link[],
): Promise<number> {
  if (links.length === 0) return 0;
  const pairs = new Set(links.map(({ from, to }) => `${addresses.of(from)} ${addresses.of(to)}`));
  const elementsOf = await readFirewallSets(hub, 'ip', forwardingTable);
  const connections = elementsOf('open')
    .map(({ key }) => key as Connection)
    .filter(([sender, , receiver]) => pairs.has(`${sender} ${receiver}`));
  if (connections.length === 0) return 0;
  await inNetwork(hub, ['nft', '-f', '-'], resetRules(connections));
  await inNetwork(hub, [process.execPath, '-e', challengeProgram, `${2 * connections.length}`]);
  return connections.length;
}
