/** What the nodes report to hold at the end of a run, and what the system's own counts say. */
import { type HeldByNodes, isLeak } from '../../../checkers/leaks.ts';
import { runningStatuses } from '../../../nemeses/leader.ts';
import { rootCauseOf, usageError } from '../../core/errors.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import type { Held, System } from '../../core/seams/system.ts';
import { shown } from '../../core/text/shown.ts';
import { nsPerMs, nsPerSecond, sleep } from '../../core/time.ts';

const pollMs = 250;
const countSecondsMax = 10;

/**
 * Resolves as soon as nothing exceeds its limit, or with the last reports when the time is up: an
 * abandoned request may take a moment to expire. Nodes that do not report it are left out. Throws a
 * usage error if one of the system's `counts` still fails then.
 */
export async function heldInTheEnd(
  cluster: Cluster,
  deadlineNs: number,
  signal: AbortSignal,
  counts: System['held'] = {},
): Promise<HeldByNodes> {
  const { clock, nodes } = cluster;
  for (;;) {
    const statuses = await runningStatuses(nodes);
    const told = statuses.flatMap(({ node, held }): [string, Record<string, Held>][] =>
      held === undefined ? [] : [[node, held]],
    );
    let failure: unknown;
    try {
      if (Object.keys(counts).length > 0) told.push(['the system', await counted(counts, cluster)]);
    } catch (thrown) {
      failure = thrown;
    }
    const leaks = told.some(([, held]) => Object.values(held).some(isLeak));
    const isLate = clock.now() >= deadlineNs;
    // A node that has crashed explains the error, and is reported as such.
    if (failure !== undefined && isLate && !leaks && statuses.length === nodes.ids.length)
      throw failure;
    if ((!leaks && failure === undefined) || isLate || signal.aborted)
      return Object.fromEntries(told);
    await sleep(clock, pollMs * nsPerMs);
  }
}

async function counted(
  counts: NonNullable<System['held']>,
  { clock, clientAddresses: nodes = {} }: Cluster,
): Promise<Record<string, Held>> {
  const held: Record<string, Held> = {};
  for (const [name, thing] of Object.entries(counts)) {
    const [late, timeout] = [new AbortController(), Promise.withResolvers<never>()];
    const cancel = clock.after(countSecondsMax * nsPerSecond, () => {
      timeout.reject(new Error(`no result within ${countSecondsMax} s`));
      late.abort();
    });
    const place = `calm.held['${name}'].count`;
    let count: unknown;
    try {
      count = await Promise.race([thing.count({ nodes, signal: late.signal }), timeout.promise]);
    } catch (thrown) {
      throw usageError(`${place} failed: ${rootCauseOf(thrown)}`);
    } finally {
      cancel();
    }
    const isNumeric = ['number', 'bigint', 'string'].includes(typeof count) && count !== '';
    if (!isNumeric || !Number.isFinite(Number(count)))
      throw usageError(`${place} must return a number, and returned ${shown(count)}`);
    held[name] = { count: Number(count), max: thing.max };
  }
  return held;
}
