/**
 * restart: a rolling restart, as in a deployment. Each node in turn gets SIGTERM, is killed if it
 * has not exited after a grace period, and is started again. The next node follows once it is
 * ready.
 */
import { z } from 'zod';
import { messageOf, usageError } from '../src/core/errors.ts';
import { clientsHost, type NodeId } from '../src/core/model/ids.ts';
import { present } from '../src/core/data/present.ts';
import {
  graceSecondsMax,
  type Shutdown,
  defaultGraceSeconds,
} from '../src/core/faults/restarts.ts';
import type { FaultReport, Nemesis, NemesisContext } from '../src/core/seams/nemesis.ts';
import type { Cluster, Nodes, Termination } from '../src/core/seams/runtime.ts';
import { nsPerMs, nsPerSecond, sleep } from '../src/core/time.ts';
import { attemptAll } from './attempt.ts';
import { faultCycle } from './cycle.ts';
import { scopesOf } from './scopes.ts';
import { unlessUnused } from './unused-role.ts';

/** The value of a `start`. */
export interface Roll {
  readonly order: readonly NodeId[];
  /** Defaults to the grace period of each node's role. */
  readonly graceSeconds?: number;
}

/** No further node is stopped after this time, so that `apply` ends within its one-minute limit. */
const rollSecondsMax = 15;
/** How long a restarted node may take to become ready. */
const readySecondsMax = 10;
const readyPollMs = 100;
/** How often the ports of a stopping node are checked, and the timeout of each check. */
const portPollMs = 20;
const portTimeoutMs = 200;

/** The nodes of each cluster that could not be started again. */
const leftDown = new WeakMap<Nodes, Set<NodeId>>();

export const restart: Nemesis<Roll> = {
  family: 'restart',
  description:
    'performs a rolling restart, as a deployment does: SIGTERM, a grace period, then SIGKILL',
  needs: ['nodes.terminate'],
  isForServers: true,
  apply: ({ value }, cluster) => roll(cluster, value as Roll),
  async heal({ nodes }) {
    const down = nodesLeftDown(nodes);
    const failures = await attemptAll([...down], async (node) => {
      if ((await nodes.state(node)) === 'dead') await nodes.restart(node);
      down.delete(node);
    });
    const outcome = failures.length === 0 ? 'installed' : 'indeterminate';
    return { outcome, evidence: { failures } };
  },

  generator(context) {
    const { random, stability, options } = context;
    const nodes = nodesToRestart(context);
    const grace = present({ graceSeconds: graceSecondsIn(options) });
    const draw = (drawn: typeof random): Roll => ({
      order: drawn.fork('order').shuffle(nodes),
      ...grace,
    });
    return faultCycle({ random, stability, draw });
  },
  options: {
    'restart.grace': `seconds from SIGTERM to SIGKILL, up to ${graceSecondsMax} [the role's stopGraceSeconds, or ${defaultGraceSeconds}]`,
    'restart.target': 'the roles or nodes to restart [all but ready-made databases]',
  },
  schema: {
    variants: (names) => [
      {
        order: z.array(names.node).describe('the nodes to restart, in turn'),
        graceSeconds: z.number().min(0).optional().describe('the time from SIGTERM to SIGKILL'),
      },
    ],
  },
};

/**
 * The nodes that `restart.target` names. By default, all except those of ready-made roles (the
 * databases that dsp provides), unless there are no others.
 */
function nodesToRestart(context: NemesisContext): readonly NodeId[] {
  const scopes = scopesOf('restart.target', context.options, context);
  const notReadyMade = scopes.filter(
    ({ role }) => !role || !context.readyMade?.includes(role.name),
  );
  const chosen =
    'restart.target' in context.options || notReadyMade.length === 0 ? scopes : notReadyMade;
  return [...new Set(chosen.flatMap(({ nodes }) => nodes))];
}

function graceSecondsIn(options: Readonly<Record<string, string>>): number | undefined {
  const value = options['restart.grace'];
  if (value === undefined) return undefined;
  if (/^\d+(\.\d+)?$/.test(value) && Number(value) <= graceSecondsMax) return Number(value);
  throw usageError(
    `option restart.grace is "${value}", not a number of seconds from 0 to ${graceSecondsMax}`,
    '--option restart.grace=10',
  );
}

/**
 * Restarts the nodes in order. Skips a node that another fault has left dead, paused or starting.
 */
async function roll(cluster: Cluster, { order, graceSeconds }: Roll): Promise<FaultReport> {
  const { clock, nodes } = cluster;
  const deadline = clock.now() + rollSecondsMax * nsPerSecond;
  const shutdowns: Record<string, Shutdown> = {};
  const failures: string[] = [];
  for (const node of order) {
    if (clock.now() > deadline) break;
    try {
      const termination = await nodes.terminate(node, graceSeconds);
      if (termination === undefined) continue;
      const shutdown = await watchShutdown(cluster, node, termination);
      shutdowns[node] = shutdown;
      if (shutdown.endedBy === 'other-fault' || !(await startAgain(cluster, node))) break;
    } catch (error) {
      nodesLeftDown(nodes).add(node);
      failures.push(messageOf(error));
      break;
    }
  }
  const stopped = Object.keys(shutdowns) as NodeId[];
  const evidence = { shutdowns, duringStart: true, failures };
  if (failures.length > 0) return { outcome: 'indeterminate', evidence };
  if (stopped.length === 0)
    return { outcome: 'skipped', evidence: { why: 'none of its nodes was running' } };
  // The restart counts as a miss if no other role uses these nodes.
  const measure = unlessUnused(cluster, stopped, undefined);
  return { outcome: 'installed', evidence, ...present({ measure }) };
}

/**
 * Waits for the node to exit, and measures how long it kept listening. Behind a proxy, a refused
 * connection looks like a broken one, so only that time shows which requests the node had accepted.
 */
async function watchShutdown(
  { clock, links }: Cluster,
  node: NodeId,
  { ended, ...sentSignal }: Termination,
): Promise<Shutdown> {
  const link = links.all.find(({ from, to }) => from === clientsHost && to === node);
  const end = ended.then(
    () => 'ended' as const,
    () => 'ended' as const,
  );
  const isOpen = async () =>
    link !== undefined && (await links.closedPorts(link, portTimeoutMs)).length === 0;
  // `lastOpenNs` is the latest poll that found all ports open. `closedSinceNs` is when the polls
  // after it first found one closed, and is infinite until they do.
  let lastOpenNs = sentSignal.atNs;
  let closedSinceNs = Number.POSITIVE_INFINITY;
  // Keep polling after a port seems closed: on a busy host, that may have been a timeout.
  while ((await Promise.race([end, sleep(clock, portPollMs * nsPerMs)])) !== 'ended') {
    const polledNs = clock.now();
    if (await isOpen()) {
      lastOpenNs = polledNs;
      closedSinceNs = Number.POSITIVE_INFINITY;
    } else closedSinceNs = Math.min(closedSinceNs, clock.now());
  }
  const { by, atNs, ...exit } = await ended;
  const sinceSignal = (ns: number): number => Math.ceil((ns - sentSignal.atNs) / nsPerMs);
  // A node that was killed while its ports were open listened until its exit, not just until the
  // last poll.
  const wasOpenToTheEnd = by === 'grace-period' && closedSinceNs >= atNs;
  return {
    ...sentSignal,
    endedBy: by,
    ...exit,
    tookMs: sinceSignal(atNs),
    listenedMs: sinceSignal(wasOpenToTheEnd ? Math.max(atNs, lastOpenNs) : lastOpenNs),
  };
}

/**
 * Restarts the node. Returns false if it does not become ready, as when its database is down; the
 * roll then stops, as a deployment would.
 */
async function startAgain({ clock, nodes }: Cluster, node: NodeId): Promise<boolean> {
  const deadline = clock.now() + readySecondsMax * nsPerSecond;
  await nodes.restart(node);
  while ((await nodes.status(node)) === undefined) {
    if (clock.now() > deadline || (await nodes.state(node)) === 'dead') return false;
    await sleep(clock, readyPollMs * nsPerMs);
  }
  return true;
}

function nodesLeftDown(nodes: Nodes): Set<NodeId> {
  if (!leftDown.has(nodes)) leftDown.set(nodes, new Set());
  return leftDown.get(nodes)!;
}
