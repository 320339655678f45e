/**
 * Before the load, a client repeats a trial (one operation of each kind) at one node after the
 * other, until writes work. Many servers accept connections and reads some seconds before they
 * accept writes, and faults in that time test nothing.
 *
 * The trials are recorded like any operation, so checkers know what they changed. Each runs on the
 * session that its thread later uses under load, which can then release what the trial acquired.
 */
import { isRefusal, isTimeout } from '../../../checkers/availability/error-classes.ts';
import { isRead, operationKindOf } from '../../../checkers/availability/kinds.ts';
import type { Entry } from '../../core/history/entry.ts';
import { type Clock, nsPerSecond, sleep } from '../../core/time.ts';
import { topologyOf, clientNodes } from '../../core/model/topology.ts';
import { onThreads } from '../../core/generator/on-threads.ts';
import { untilCompletion } from '../../core/generator/until.ts';
import { type FirstOperation, firstSuccessSeconds } from './first-operation.ts';
import type { Trials } from './trials.ts';

const pauseSeconds = 0.2;

/**
 * Resolves to whether any operation succeeded. If some do and writes do not, it gives up at the
 * recovery bound or the ready timeout, whichever is longer: the load may still find writes working,
 * and the availability checker judges whether enough did.
 */
export async function warmUp(
  run: FirstOperation & { readonly trials: Trials },
  clock: Clock,
  shouldGiveUp: () => boolean = () => false,
): Promise<boolean> {
  const { plan, trials, interpreter, observations, signal } = run;
  const entries: Entry[] = [];
  observations.collectInto(entries);
  const startedNs = clock.now();
  const writeTimeoutSeconds = Math.max(plan.readyTimeoutMs / 1000, plan.recoveryBoundSeconds);
  for (let round = 0; ; round++) {
    // Thread t uses node t, so the rounds go through the nodes.
    const thread = round % Math.min(plan.concurrency, clientNodes(topologyOf(plan)).length);
    // A trial normally takes a new key, and would soon be past the data that the user has seeded.
    // So every third one reuses the first key.
    const key = round % 3 === 2 ? entries[0]?.key : undefined;
    const trial = untilCompletion(isTimeout, trials('warm-up', key));
    await interpreter.interpret(
      onThreads((id) => id === thread, trial, 'client'),
      signal,
    );
    const results = entries.filter(({ type }) => type !== 'invoke');
    const anySucceeded = results.some(({ type }) => type === 'ok');
    const limitSeconds = anySucceeded ? writeTimeoutSeconds : firstSuccessSeconds(run);
    const timedOut = clock.now() - startedNs >= limitSeconds * nsPerSecond;
    if (signal.aborted || timedOut || shouldGiveUp() || isWarm(results)) {
      observations.collectInto(undefined);
      return anySucceeded;
    }
    await sleep(clock, pauseSeconds * nsPerSecond);
  }
}

/**
 * Every kind of operation got a response, and a write succeeded (or a read, in a workload without
 * writes). A rejection is enough for the other kinds, because a conditional write may legitimately
 * fail every time.
 */
function isWarm(results: readonly Entry[]): boolean {
  const kinds = [...Map.groupBy(results, operationKindOf)];
  const writes = kinds.filter(([kind]) => !isRead(kind));
  const succeeded = ([, completions]: (typeof kinds)[number]) =>
    completions.some(({ type }) => type === 'ok');
  return (
    kinds.every((kind) => succeeded(kind) || kind[1].some(isRefusal)) &&
    (writes.length > 0 ? writes : kinds).some(succeeded)
  );
}
