/**
 * Waits until a cluster that has just started can be tested: it has settled (its nodes respond and
 * their statuses agree), and its links work.
 */
import { environmentError } from '../../core/errors.ts';
import { hasExternalRoles } from '../../core/model/roles.ts';
import type { Cluster, ClusterSpec } from '../../core/seams/runtime.ts';
import { nsPerMs, sleep } from '../../core/time.ts';
import { errorLine } from '../../runtimes/error-line.ts';
import { exitedDuringStartup } from '../../runtimes/failed-start.ts';
import { nodeFolder } from '../../runtimes/nodes.ts';
import { verifyLinks } from './open-links.ts';
import { setUpSystem } from './set-up-system.ts';
import { settle, type Unsettled } from './settle.ts';

const joinMs = 1000;

/**
 * Runs the system's own set-up, waits for the nodes to settle and verifies the links.
 *
 * Resolves with the nodes' last statuses if they do not settle. That is the system's own failure
 * only if all nodes run and can reach each other: anything else is thrown as an environment error.
 */
export async function awaitCluster(
  cluster: Cluster,
  spec: ClusterSpec,
  boundSeconds: number,
  untilLost: AbortSignal,
): Promise<Unsettled | undefined> {
  const { system, runFolder, readyTimeoutMs } = spec;
  const died = new AbortController();
  let lastExit: Error | undefined;
  cluster.nodes.onUnexpectedExit((node, how, _error, outcome) => {
    // A job that has done its work may exit.
    if (outcome === 'finished') return;
    const folder = nodeFolder(runFolder, node);
    const line = errorLine(folder, { stderr: 0, stdout: 0 });
    lastExit = exitedDuringStartup({ node, system, folder }, how, line);
    if (outcome !== 'restarted') died.abort(lastExit);
  });
  const signal = AbortSignal.any([untilLost, died.signal]);
  const { supervision } = cluster.nodes;
  supervision?.beginJoins();
  await setUpSystem(cluster, spec, signal);
  if (system.setUpClient)
    await system.setUpClient(cluster.clientAddresses!, readyTimeoutMs, signal);
  for (;;) {
    const unsettled = await settle(cluster, system, boundSeconds, signal);
    if (unsettled !== undefined && lastExit !== undefined) throw lastExit;
    if (unsettled !== undefined && hasExternalRoles(system))
      throw unsettledError(system.name, unsettled);
    await verifyLinks(cluster, readyTimeoutMs, signal, spec);
    const rejoins = supervision?.rejoins();
    if (rejoins === undefined) {
      supervision?.endJoins();
      return unsettled;
    }
    // A member that is ready again may still fail to join.
    await rejoins;
    await sleep(cluster.clock, joinMs * nsPerMs, signal);
  }
}

/**
 * The error for a cluster that has not settled, where that must not become a verdict, because the
 * cluster may be unhealthy for unrelated reasons.
 */
export function unsettledError(system: string, { leaders, silent }: Unsettled): Error {
  const states = [
    ...Object.entries(leaders).map(([node, leader]) => `${node} names ${leader ?? 'no leader'}`),
    ...silent.map((node) => `${node} gives no status`),
  ];
  return environmentError(
    `${system} has not settled before any fault: ${states.join(', ')}`,
    'the cluster must be healthy at the start; status and settled say what that means',
  );
}

/** Calls `onFailedStart` if `awaitCluster` fails. It adds no `await` to a simulation. */
export function reportingFailure(
  waiting: Promise<Unsettled | undefined>,
  cluster: Cluster,
  { onFailedStart }: ClusterSpec,
): Promise<Unsettled | undefined> {
  if (onFailedStart === undefined) return waiting;
  const hasFailed = waiting.then(Boolean, () => true);
  return hasFailed.then(async (failed) => {
    if (failed && !cluster.lost.aborted) await onFailedStart(cluster);
    return waiting;
  });
}
