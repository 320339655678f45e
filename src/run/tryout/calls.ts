/** The stage `calls`: each call of a store, or each action of a service, works once. */
import { isRefusal } from '../../../checkers/availability/error-classes.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { actionMarks } from '../../core/model/action-marks.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { setUp } from '../phases/set-up.ts';
import { usesDatabases } from '../phases/unused-databases.ts';
import { makeOfferedCalls } from './offered-calls.ts';
import { checkRegisters, hasRegisters } from './registers.ts';
import { skipped, type StageResult, TryoutProblem, worked } from './stage.ts';
import { lacksClient } from './targets.ts';

export async function tryCalls(run: ActiveRun): Promise<StageResult> {
  const { system, traffic } = run.resolved;
  if (traffic !== undefined) return skipped('there are no actions; dsp explore sends the traffic');
  if (lacksClient(run))
    return skipped('the load is a command, which a sweep tries in its step calm');
  if (run.actions !== undefined) return tryActions(run);
  const returned = await makeOfferedCalls(run);
  const warnings = hasRegisters(run) ? await checkRegisters(run) : [];
  const untried = system.offers.filter((call) => !returned.has(call));
  if (untried.length > 0)
    warnings.push(`not tried, because no short workload makes them: ${untried.join(', ')}`);
  return worked([...returned].join(', '), warnings);
}

/** The set-up phase of a run does the work: hooks, each action, `once` and the invariants. */
async function tryActions(run: ActiveRun): Promise<StageResult> {
  const entries: Entry[] = [];
  const collect = (entry: Entry): void => void entries.push(entry);
  run.listeners.add(collect);
  await setUp({ ...run, portSearch: undefined });
  run.listeners.delete(collect);
  run.signal.throwIfAborted();

  const completions = entries.filter(({ process, type }) => isClient(process) && type !== 'invoke');
  throwIfWorkloadFailed(entries, completions);
  const succeeded = new Set(completions.filter(({ type }) => type === 'ok').map(({ f }) => f));
  const warnings: string[] = [];
  for (const [action, attempts] of Map.groupBy(completions, ({ f }) => f)) {
    if (succeeded.has(action)) continue;
    const last = attempts.at(-1)!;
    const failure = neverSucceeded(last);
    // A healthy service may refuse an action, as in `sold out`.
    if (attempts.some(isRefusal)) warnings.push(failure);
    else throw new TryoutProblem(failure, `check \`actions.${action}\``, last.node);
  }
  if (!(await usesDatabases(run, run.interpreter)))
    throw new TryoutProblem(
      'no role connected to a database that dsp started, so the service may be using another one',
      "check that the service's `environment` has the name of the database's role as its host",
    );
  return worked([...succeeded].join(', '), warnings);
}

const neverSucceeded = ({ f, error, requests = [] }: Entry): string =>
  `${f} never succeeded: ${error}${requests.length > 0 ? ` (${requests.join(', ')})` : ''}`;

function throwIfWorkloadFailed(entries: readonly Entry[], completions: readonly Entry[]): void {
  const [error] = actionMarks(entries, 'workload-error');
  if (error !== undefined) {
    // The mark quotes the last action, whose failure may only follow from that of the first.
    const first = completions.every(({ type }) => type !== 'ok') ? completions[0] : undefined;
    throw new TryoutProblem(
      first === undefined ? error.message! : `${neverSucceeded(first)}; ${error.message}`,
      'check the `actions` of the workload, its hooks, `once` and `invariants` (docs/guides/actions.md)',
      first?.node,
    );
  }
  const [assertion] = actionMarks(entries, 'assertion-failed');
  if (assertion !== undefined)
    throw new TryoutProblem(
      `${assertion.action} failed an assertion with one client and no fault: ${assertion.message}`,
      `check \`actions.${assertion.action}\`; if the assertion is right, dsp test reports it`,
    );
  const invariant = actionMarks(entries, 'invariant').find(({ failure }) => failure !== undefined);
  if (invariant !== undefined)
    throw new TryoutProblem(
      `"${invariant.name}" does not hold with one client and no fault: ${invariant.failure!.message}`,
      'check `invariants`; if this one is right, dsp test reports it',
    );
}
