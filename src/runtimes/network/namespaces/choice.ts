/**
 * Chooses the network of a run's servers: one of their own where this host can give it to them.
 *
 * A server that needs something outside the cluster, such as a database on this host, does not
 * start there. With `auto` the cluster is then started again in the host's network, so that a
 * configuration works on every machine.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { DspError, environmentError, messageOf } from '../../../core/errors.ts';
import type { NetworkChoice } from '../../../core/plan.ts';
import { usesEnv } from '../../../core/roles.ts';
import type { AddressedCluster, Cluster, ClusterSpec } from '../../../core/seams/runtime.ts';
import { isAddressProblem } from '../../error-line.ts';
import { isUnknownHost } from '../../failed-start.ts';
import { nodeFolder } from '../../nodes.ts';
import { nodesMax } from './addresses.ts';
import type { Network } from './network.ts';

type Start = (network: 'own' | 'host') => Promise<AddressedCluster>;

export async function inBestNetwork(
  spec: ClusterSpec,
  choice: NetworkChoice,
  start: Start,
  usual = "the host's network",
): Promise<AddressedCluster> {
  if (usesEnv(spec.system) || choice === 'host') return start('host');
  const why = noNetworks(spec.topology.nodes.length);
  if (why !== undefined) {
    if (choice === 'own') throw environmentError(`no node can have a network of its own: ${why}`);
    return { ...(await start('host')), network: `all nodes use ${usual}: ${why}` };
  }
  try {
    return await start('own');
  } catch (error) {
    if (!(error instanceof NeedsUsualNetwork) || choice === 'own') throw error;
    for (const node of spec.topology.nodes) emptyFolder(nodeFolder(spec.runFolder, node));
    const network = `all nodes use ${usual}: ${error.why}`;
    const started = await start('host').catch((second: unknown) => {
      // Servers that collide in the shared network would hide why they failed in their own.
      throw isAddressProblem(messageOf(second)) ? error : second;
    });
    return { ...started, network };
  }
}

/** An error that another network may avoid. */
export class NeedsUsualNetwork extends DspError {
  readonly why: string;

  constructor(message: string, hint: string, why: string, cause?: unknown) {
    super('environment', message, { hint, cause });
    this.why = why;
  }
}

/** The members of a cluster that say what its own network means for it. */
export const inOwnNetwork = (network: Network): Required<Pick<Cluster, 'network' | 'explain'>> => ({
  network: 'each node has a network of its own',
  explain: (error) => withOutside(error, network),
});

/**
 * Adds to an error of the environment what nodes have tried to reach outside. Any other error, such
 * as an interruption, has another cause.
 */
async function withOutside(thrown: unknown, network: Network): Promise<unknown> {
  if (!(thrown instanceof DspError) || thrown.code !== 'environment') return thrown;
  const attempts = await network.outside();
  if (attempts.length === 0) return thrown;
  const outside = attempts.slice(0, 3).join(', ');
  return new NeedsUsualNetwork(
    messageOf(thrown),
    // A look-up of a name is the only attempt of a server whose host name no role has.
    isUnknownHost(thrown.message) && thrown.hint !== undefined
      ? thrown.hint
      : `it tried to reach ${outside}, outside its own network; --network host lets it`,
    `they tried to reach ${outside}`,
    thrown,
  );
}

function emptyFolder(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
}

/** Needs the programs and the rights that a network of a run needs, and changes nothing. */
const trial = [
  'ip link add host type veth peer name other',
  'nft add table ip dsp',
  'nft add chain ip dsp lead "{ type nat hook prerouting priority dstnat; }"',
  'echo 1 >/proc/sys/net/ipv4/ip_forward',
  'nsenter --net=/proc/self/ns/net true',
].join(' && ');

/** Why this host cannot give that many nodes networks of their own; undefined if it can. */
export function noNetworks(nodes = 1): string | undefined {
  if (process.platform !== 'linux') return 'only Linux has network namespaces';
  if (process.getuid?.() !== 0) return 'dsp does not run as root';
  if (nodes > nodesMax) return `a network has at most ${nodesMax} nodes`;
  // Root of a user namespace may have networks, but not connect them with this host.
  const script = 'ip link set lo up && exec unshare --net sh -c "$0"';
  const { status, stderr, error } = spawnSync('sh', ['-c', script, trial], { encoding: 'utf8' });
  if (status === 0) return undefined;
  return error?.message ?? stderr.trim().split('\n').at(-1) ?? 'unshare failed';
}
