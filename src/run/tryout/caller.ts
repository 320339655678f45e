/** The clients of a tryout, which perform a workload's operations at a chosen node. */
import { isTimeout } from '../../../checkers/availability/error-classes.ts';
import { onThreads } from '../../core/generator/on-threads.ts';
import { untilCompletion } from '../../core/generator/until.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { clientNodes } from '../../core/model/topology.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { type ActiveRun, openRun } from '../phases/active-run.ts';
import { CallMismatch } from '../clients/session-calls.ts';
import { CallLog } from './call-log.ts';
import { TryoutProblem } from './stage.ts';

export interface TryoutCaller extends ActiveRun, AsyncDisposable {
  readonly calls: CallLog;
}

/** Some workloads give a call only to a part of their threads, such as the watchers. */
const threadsMax = 4;

/** `label` keeps the ids of its sessions apart from those of other callers. */
export function openCaller(run: ActiveRun, workload: Workload, label: string): TryoutCaller {
  const { plan, resolved, cluster } = run;
  const concurrency = Math.min(threadsMax, plan.concurrency);
  const calls = new CallLog();
  const caller = openRun(
    {
      ...run,
      plan: { ...plan, seed: `${plan.seed}-${label}` },
      resolved: { ...resolved, workload, nemeses: [] },
      cluster: calls.watching(cluster, resolved.system.offers),
      record() {},
    },
    { concurrency, operationTimeoutMs: plan.operationTimeoutMs, keepsHistory: false },
  );
  return {
    ...caller,
    calls,
    [Symbol.asyncDispose]: () => caller.interpreter[Symbol.asyncDispose](),
  };
}

/**
 * Resolves to the completions. It stops at a timeout, because the others would wait as long. Any
 * further threads use the nodes after `node`.
 */
export async function performAt(
  { cluster, clients, interpreter, listeners, signal }: ActiveRun,
  node: NodeId,
  operations: Generator,
  threads = 1,
): Promise<Entry[]> {
  const completions: Entry[] = [];
  const collect = (entry: Entry): void => {
    if (isClient(entry.process) && entry.type !== 'invoke') completions.push(entry);
  };
  clients.pinToNodes(clientNodes(cluster.topology).indexOf(node));
  listeners.add(collect);
  try {
    const untilTimeout = untilCompletion(isTimeout, operations);
    await interpreter.interpret(
      onThreads((thread) => typeof thread === 'number' && thread < threads, untilTimeout, 'client'),
      signal,
    );
  } catch (thrown) {
    if (thrown instanceof CallMismatch)
      throw new TryoutProblem(
        thrown.message,
        'check `offers`, and the calls that `connect` returns (docs/guides/clients.md)',
      );
    throw thrown;
  } finally {
    listeners.delete(collect);
  }
  signal.throwIfAborted();
  return completions;
}
