/**
 * Makes every call that a system offers. The workloads know which arguments a call takes and what
 * must come before it, so each call is made by a workload that uses it: the run's own if possible.
 */
import { workloads } from '../../../workloads/registry.ts';
import { limit } from '../../core/generator/limit.ts';
import { sequence } from '../../core/generator/sequence.ts';
import { timeLimit } from '../../core/generator/time-limit.ts';
import { map } from '../../core/generator/transform.ts';
import { untilCompletion } from '../../core/generator/until.ts';
import type { Entry } from '../../core/history/entry.ts';
import { clientNodes } from '../../core/model/topology.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { bindCalls } from '../clients/session-calls.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { firstSuccessSeconds, noOperationSucceeded } from '../phases/first-operation.ts';
import { workloadContext } from '../phases/generators.ts';
import { callProblem } from './call-problem.ts';
import { type TryoutCaller, openCaller, performAt } from './caller.ts';
import { succeedsWithin } from './poll.ts';

/** The limits of the search through a workload's load for calls that its trial does not make. */
const loadOperationsMax = 100;
const loadSecondsMax = 2;

/** Each workload gets a range of keys, because a key cannot be both a register and a set. */
const keysPerWorkload = 1000;

/** Resolves to the names of the calls that returned. Throws for one that was made and never did. */
export async function makeOfferedCalls(run: ActiveRun): Promise<ReadonlySet<string>> {
  const { system, workload: configured } = run.resolved;
  const returned = new Set<string>();
  const candidates = new Set([configured, ...Object.values<Workload>(workloads)]);
  for (const [index, workload] of [...candidates].entries()) {
    const wanted = Object.keys(bindCalls(workload, system)?.calls ?? {}).filter(
      (call) => system.offers.includes(call) && !returned.has(call),
    );
    if (wanted.length === 0 && workload !== configured) continue;
    await using caller = openCaller(run, workload, workload.name);
    const completions = await makeCalls(caller, wanted, index * keysPerWorkload);
    for (const call of caller.calls.returned) if (call !== 'connect') returned.add(call);
    // A custom workload may use its session in ways that the system does not list.
    if (wanted.length === 0) for (const { f } of completions.filter(isOk)) returned.add(f);
  }
  return returned;
}

const isOk = ({ type }: Entry): boolean => type === 'ok';

/** Tries one node after the other, because only the leader may serve, and not yet. */
async function makeCalls(
  caller: TryoutCaller,
  wanted: readonly string[],
  keyOffset: number,
): Promise<readonly Entry[]> {
  const { plan, resolved, cluster, calls } = caller;
  const nodes = clientNodes(cluster.topology);
  const completions: Entry[] = [];
  const hasAll = (): boolean => wanted.every((call) => calls.returned.has(call));
  let round = 0;
  const isDone = await succeedsWithin(caller, firstSuccessSeconds(caller), async () => {
    const node = nodes[round++ % nodes.length]!;
    const perform = async (operations: Generator, threads?: number): Promise<void> => {
      const onOwnKeys = withKeysFrom(keyOffset, operations);
      completions.push(...(await performAt(caller, node, onOwnKeys, threads)));
    };
    await perform(caller.trials('warm-up'));
    if (!hasAll() && completions.some(isOk)) {
      const context = workloadContext(plan, resolved, `tryout/${round}`);
      const load = limit(loadOperationsMax, resolved.workload.generator(context));
      const reads = limit(loadOperationsMax, resolved.workload.finalReads(context, [0]));
      const parts = [load, reads].map((each) => timeLimit(loadSecondsMax, each));
      await perform(untilCompletion(hasAll, sequence(parts)), plan.concurrency);
    }
    return calls.failures().length === 0 && completions.some(isOk);
  });
  if (isDone) return completions;
  const failures = calls.failures();
  throw failures.length === 0 ? noOperationSucceeded(caller) : callProblem(failures, plan);
}

const withKeysFrom = (offset: number, operations: Generator): Generator =>
  map((operation) => {
    const { key } = operation;
    if (key === undefined || offset === 0) return operation;
    return { ...operation, key: typeof key === 'number' ? key + offset : `${key}-${offset}` };
  }, operations);
