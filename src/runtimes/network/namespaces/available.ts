/** Tests whether this host can give nodes separate networks, by setting up a throwaway one. */
import { whyUnprivileged } from '../../../core/host/privileges.ts';
import { runSync } from '../../../core/host/processes.ts';
import { egressRules } from '../egress/rules.ts';
import { namespaceFailure } from '../namespace-failure.ts';
import { addressesOf, nodesMax, prefixOf } from './addresses.ts';
import { hubSettings } from './namespaces.ts';
import { isRootless, newNetworkFlags, toolsEnvironment } from './privileges.ts';
import { hubRules, nodeRules } from './rules.ts';

export const requirements =
  'Linux, root or user namespaces, and ip and nft (Debian: iproute2, nftables)';

/** Why this host cannot give that many processes separate networks; undefined if it can. */
export function noNetworks(nodes = 1): string | undefined {
  if (process.platform !== 'linux') return 'only Linux has network namespaces';
  if (nodes > nodesMax) return `a network has at most ${nodesMax} nodes`;
  // With privileges, first test that this host's own network can be configured. The root user of a
  // user namespace can create networks, but cannot connect them to this host.
  const script = `${isRootless ? '' : 'ip link set lo up && '}exec unshare "$@"`;
  const command = [...newNetworkFlags, 'sh', '-c', trialScript, 'sh', trialRules()];
  const tried = runSync('sh', ['-c', script, 'sh', ...command], {
    env: { ...process.env, ...toolsEnvironment() },
  });
  if (tried.exitCode === 0) return undefined;
  const missing = /\b(ip|nft): (command )?not found/.exec(tried.stderr)?.[1];
  if (missing !== undefined) return `${missing} is not installed`;
  // nft prints its error above the offending rule.
  return namespaceFailure({
    cause: tried.cause,
    stderr: /Error: .*/.exec(tried.stderr)?.[0] ?? tried.stderr,
  });
}

/** Like `noNetworks`, for containers, whose namespaces belong to root. */
export const noContainerNetworks = (nodes = 1): string | undefined =>
  isRootless ? whyUnprivileged : noNetworks(nodes);

/** Exercises the programs, privileges and kernel modules that a run needs. `$1` is the firewall. */
const trialScript = [
  'ip link add host type veth peer name other',
  'nft "$1"',
  hubSettings,
  'nsenter --net=/proc/self/ns/net true',
].join(' && ');

/** All kinds of firewall rules that a run installs, for a network without nodes. */
function trialRules(): string {
  const addresses = addressesOf(prefixOf(0), []);
  const egress = egressRules({ subnet: addresses.subnet, hostAddress: addresses.clients }, 53, []);
  return egress + hubRules(addresses, [], []) + nodeRules(addresses, addresses.clients, true);
}
