/**
 * Finds connection pools that have lost slots after a fault. The number of open connections proves
 * nothing, since pools grow and shrink. So replies are delayed during a burst of actions, which
 * makes a pool use every slot that it has.
 */
import { clientsHost, type HostId } from '../../../core/model/ids.ts';
import type { Leftover } from '../../../core/model/sweep.ts';
import { type LinkView, pause, sumBy, viewLinks, type WatchContext, watchUntil } from './view.ts';

/** How one instance used its pool during one burst. */
interface PoolUsage {
  readonly node: HostId;
  /** The most connections that awaited a reply at once. */
  slots: number;
  /** The requests that the instance was serving at that time. */
  demand: number;
}

interface Pool {
  /** The links from all instances of one role to another role. */
  readonly links: readonly LinkView[];
  /** The baseline for each instance. */
  usual: readonly PoolUsage[];
}

/**
 * The delay of replies during a measurement. It equals dsp's longest hold of a statement, so it
 * triggers no timeout that the sweep's fault-free step would not.
 */
const delay = { kind: 'delay', latencyMs: 200, jitterMs: 0 } as const;
/** A measurement ends when the count has not grown for this long, or longer to confirm a loss. */
const steadyMs = 150;
const confirmingMs = 500;
const burstMsMax = 2000;
/** The pause before each measurement, as a fraction of `boundSeconds`. */
const pauses = [0, 0, 0.1, 0.3, 0.6];

/** Measures each pool's size, and returns a check that none has become smaller. */
export async function watchPools(context: WatchContext): Promise<() => Promise<Leftover[]>> {
  const used = (await viewLinks(context)).filter(({ requests }) => requests > 0);
  // Only a host that both receives and sends requests can be measured by a burst.
  const serving = used.filter(
    ({ from }) => from !== clientsHost && used.some(({ to }) => to === from),
  );
  const pools: Pool[] = [];
  for (const links of Map.groupBy(serving, ({ route }) => route).values()) {
    const first = await measure(context, links, steadyMs);
    if (first.every(({ slots }) => slots < 2)) continue;
    // The first burst fills a lazy pool. A timer may add a connection later, so take the minimum.
    const rounds: PoolUsage[][] = [];
    while (rounds.length < 3) rounds.push(await measure(context, links, steadyMs));
    const least = (i: number): PoolUsage =>
      rounds.map((uses) => uses[i]!).toSorted((a, b) => a.slots - b.slots)[0]!;
    pools.push({ links, usual: first.map((_, i) => least(i)) });
  }
  return async () => {
    const found: Leftover[] = [];
    for (const pool of pools) found.push(...(await checkPool(context, pool)));
    return found;
  };
}

/**
 * Measures a pool up to once for each of `pauses`. Reports it only if every measurement finds fewer
 * slots than the baseline although there was demand for them.
 */
async function checkPool(context: WatchContext, pool: Pool): Promise<Leftover[]> {
  const { links, usual } = pool;
  const isShort = ({ slots, demand }: PoolUsage, i: number): boolean =>
    slots < usual[i]!.slots && demand >= usual[i]!.slots;
  const rounds: PoolUsage[][] = [];
  for (const share of pauses) {
    await pause(context, share * context.boundSeconds * 1000);
    const patienceMs = rounds.length === 0 ? steadyMs : confirmingMs;
    const uses = await measure(context, links, patienceMs, total(usual));
    // The total decides: the connection that holds a leader's lock moves between instances.
    if (total(uses) >= total(usual) || !uses.some(isShort)) return [];
    rounds.push(uses);
  }
  // The smaller size becomes the baseline, so that the loss is reported once.
  const last = (pool.usual = rounds.at(-1)!);
  // A pool has a fixed limit. A count that varies follows the mix of actions, or is still growing.
  const index = last.findIndex(({ slots }, i) =>
    rounds.slice(1).every((uses) => isShort(uses[i]!, i) && uses[i]!.slots === slots),
  );
  if (index === -1) return [];
  const { node, slots, demand } = last[index]!;
  const { roles, protocol } = links[0]!;
  const summary = `${node} uses only ${slots} of its ${usual[index]!.slots} connections to ${roles.to} while ${demand} requests wait`;
  return [{ type: 'pool-shrunk', ...roles, summary, isCertain: protocol !== undefined }];
}

/**
 * Sends a burst with delayed replies, and returns each instance's peak use of its pool. The delay
 * ends once `enough` connections are in use, or their number has not grown for `patienceMs`.
 */
async function measure(
  context: WatchContext,
  links: readonly LinkView[],
  patienceMs: number,
  enough = Infinity,
): Promise<PoolUsage[]> {
  const uses = [...new Set(links.map(({ from }) => from))].map((node) => ({
    node,
    slots: 0,
    demand: 0,
  }));
  const outgoing = (all: readonly LinkView[], node: HostId, count: 'waiting' | 'requests') =>
    sumBy(all, (each) => (each.from === node && each.route === links[0]!.route ? each[count] : 0));
  const replies = links.map(({ from, to }) => ({ from: to, to: from }));
  const before = await viewLinks(context);
  await Promise.all(replies.map((pair) => context.cluster.links.install(pair, delay)));
  let lastGrowthMs = Infinity;
  let isOver = false;
  const counting = watchUntil(context, burstMsMax, (all, elapsedMs) => {
    for (const use of uses) {
      const slots = outgoing(all, use.node, 'waiting');
      const demand = sumBy(all, ({ to, waiting }) => (to === use.node ? waiting : 0));
      if (slots > use.slots) {
        use.slots = slots;
        use.demand = 0;
        lastGrowthMs = elapsedMs;
      } else if (slots === use.slots) use.demand = Math.max(use.demand, demand);
    }
    return isOver || total(uses) >= enough || elapsedMs - lastGrowthMs >= patienceMs;
  });
  const heal = () =>
    Promise.all(replies.map((pair) => context.cluster.links.heal(pair, ['delay'])));
  await Promise.all([
    counting,
    counting.then(heal, heal),
    context.burst().finally(() => (isOver = true)),
  ]);
  const after = await viewLinks(context);
  // Requests that a cache has served did not wait for the pool.
  for (const use of uses)
    use.demand = Math.min(
      use.demand,
      outgoing(after, use.node, 'requests') - outgoing(before, use.node, 'requests'),
    );
  return uses;
}

const total = (uses: readonly PoolUsage[]): number => sumBy(uses, ({ slots }) => slots);
