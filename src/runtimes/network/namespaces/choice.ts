/**
 * Chooses the network of a run's servers: one of their own where this host can give it to them.
 *
 * A server that needs something outside the cluster, such as a database on this host, does not
 * start there. With `auto` the cluster is then started again in the host's network, so that a
 * configuration works on every machine. A system with roles is not: it brings its database, and a
 * forgotten `localhost` in its settings must not lead the load into the developer's own.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { DspError, environmentError, messageOf } from '../../../core/errors.ts';
import type { NetworkChoice } from '../../../core/plan.ts';
import { usesEnv, type Deployment } from '../../../core/roles.ts';
import type { AddressedCluster, Cluster, ClusterSpec } from '../../../core/seams/runtime.ts';
import { isAddressProblem } from '../../error-line.ts';
import { isUnknownHost } from '../../failed-start.ts';
import { nodeFolder } from '../../nodes.ts';
import { noNetworks, requirements } from './available.ts';
import { NeedsUsualNetwork } from './needs-usual-network.ts';
import type { Network } from './network.ts';

type Start = (network: 'own' | 'host') => Promise<AddressedCluster>;

export interface RuntimeNetworks {
  /** The network that all nodes share if they have no separate ones, as messages name it. */
  readonly usual: string;
  /** Why that many nodes cannot have separate networks; undefined if they can. */
  readonly whyNot: (nodes: number) => string | undefined;
}

export async function inBestNetwork(
  spec: ClusterSpec,
  choice: NetworkChoice,
  start: Start,
  { usual, whyNot }: RuntimeNetworks = { usual: "the host's network", whyNot: noNetworks },
): Promise<AddressedCluster> {
  if (usesEnv(spec.system) || choice === 'host') return start('host');
  const why = whyNot(spec.topology.nodes.length);
  if (why !== undefined) {
    if (choice === 'own')
      throw environmentError(`cannot give each node a separate network: ${why}`);
    const started = await start('host').catch((error: unknown) => {
      throw withRemedy(error, `all nodes share ${usual} (${why})`);
    });
    return { ...started, network: `all nodes use ${usual}: ${why}` };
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

/** Adds advice to the error of a server that could not listen in a shared network. */
function withRemedy(error: unknown, cause: string): unknown {
  if (!(error instanceof DspError) || !isAddressProblem(error.message)) return error;
  const hint = `${cause}: listen on listenHost, or provide what separate networks need: ${requirements}`;
  return environmentError(error.message, hint, error);
}

/** The members of a cluster that say what its own network means for it. */
export const inOwnNetwork = (
  network: Network,
  { system }: Deployment,
): Required<Pick<Cluster, 'network' | 'explain'>> => ({
  network: 'each node has a separate network',
  explain: (error) => withOutside(error, network, system.plannedRoles === undefined),
});

/**
 * Adds to an error of the environment what nodes have tried to reach outside. Any other error, such
 * as an interruption, has another cause.
 */
async function withOutside(thrown: unknown, network: Network, mayRetry: boolean): Promise<unknown> {
  if (!(thrown instanceof DspError) || thrown.code !== 'environment') return thrown;
  const attempts = await network.outside();
  if (attempts.length === 0) return thrown;
  const outside = attempts.slice(0, 3).join(', ');
  // A look-up of a name is the only attempt of a server whose host name no role has.
  const hint =
    isUnknownHost(thrown.message) && thrown.hint !== undefined
      ? thrown.hint
      : `it tried to reach ${outside}, outside its own network; --network host lets it`;
  return mayRetry
    ? new NeedsUsualNetwork(messageOf(thrown), hint, `they tried to reach ${outside}`, thrown)
    : environmentError(messageOf(thrown), hint, thrown);
}

function emptyFolder(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
}
