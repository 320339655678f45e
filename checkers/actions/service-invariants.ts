/**
 * The `service-invariants` checker: the assertions in a workload's `invariants` held. The run
 * evaluates them against the live service, after healing and for some also under load, and records
 * each result as a mark in the history. This checker turns those marks into a verdict.
 */
import { type ActionMarks, actionMarks } from '../../src/core/model/action-marks.ts';
import { eachEntry, marksIn } from '../../src/core/history/entry-columns.ts';
import { actionsIn, type PerformedAction } from '../../src/core/history/performed-actions.ts';
import { type Finding, invalid, unknown, valid } from '../../src/core/findings/verdict.ts';
import { counted } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { plainMessage } from './headline.ts';
import { type PartialResult, combineResults } from './parts.ts';
import { stillQueuedText } from './queued-results.ts';
import { suspectActions } from './suspects.ts';
import { spanAt, stepSpans } from '../../src/core/history/sweep-spans.ts';

export const serviceInvariants: NamedChecker = {
  name: 'service-invariants',
  description: 'the invariants of a workload of actions held',
  spec: { checker: 'service-invariants' },
  check({ history }) {
    const operations = actionsIn(eachEntry(history));
    const marks = actionMarks(marksIn(history), 'invariant');
    const spans = stepSpans(marksIn(history));
    const parts = (spans.length === 0 ? marks : mergeSweepResults(marks)).map((mark) => {
      // Only the actions of the mark's own sweep step, if any, are suspected of breaking it.
      const from = spanAt(spans, mark.index)?.from ?? 0;
      return judge(
        mark,
        operations.filter(({ index }) => index >= from),
      );
    });
    if (marks.every(({ underLoad }) => underLoad))
      parts.push({
        verdict: unknown('vacuous'),
        summary: 'no invariant was checked after healing',
      });
    return combineResults('service-invariants', parts);
  },
};

type Result = Partial<ActionMarks['invariant']> & { readonly index: number };

/**
 * Reduces the results of a sweep, a run that injects one fault in each step and checks each
 * invariant after every step. An invariant that stays broken counts only in the step that broke it.
 * Passes are summed over all steps, because a fault may leave no chance to check under load.
 */
function mergeSweepResults(results: readonly Result[]): Result[] {
  // The invariants that are currently broken. A conclusive failure adds one, and a pass after
  // healing removes it.
  const broken = new Set<string | undefined>();
  const failures = results.filter(({ name, failure, underLoad, unfinished, index }) => {
    // While jobs are queued, only the last result counts.
    const isDeferred =
      unfinished === 'queued' &&
      results.some((each) => each.name === name && each.index > index && !each.underLoad);
    const isNew = failure && !broken.has(name) && !isDeferred;
    if (failure && unfinished === undefined) broken.add(name);
    if (!failure && !underLoad) broken.delete(name);
    return isNew;
  });
  const held = Map.groupBy(
    results.filter(({ failure }) => !failure),
    ({ name, underLoad }) => `${underLoad} ${name}`,
  );
  const addTimes = (sum: Result, { times }: Result): Result =>
    times === undefined ? sum : { ...sum, times: times + (sum.times ?? 0) };
  return [...failures, ...held.values().map((group) => group.reduce(addTimes))];
}

/**
 * Judges one result. `times` is how often the invariant was evaluated under load. `unfinished`
 * means that the run stopped waiting for it to hold, so that a failure proves nothing.
 */
function judge(mark: Result, operations: readonly PerformedAction[]): PartialResult {
  const { name = '', failure, underLoad, times, unfinished, node, index } = mark;
  if (!failure && times === 0)
    return { verdict: unknown('vacuous'), summary: `"${name}" could not be checked under load` };
  if (!failure) {
    const when = times === undefined ? 'after healing' : `${counted(times, 'time')} under load`;
    return { verdict: valid, summary: `"${name}" held ${when}` };
  }
  if (unfinished === 'queued')
    return {
      verdict: unknown('undecided'),
      summary: `"${name}" does not hold yet, and jobs are ${stillQueuedText}`,
    };
  if (unfinished !== undefined)
    return { verdict: unknown('undecided'), summary: `the run did not wait for "${name}" to hold` };
  const { message, origin, rows } = failure;
  const summary = `the invariant "${name}" is broken${underLoad ? ' under load' : ''}${node === undefined ? '' : ` at ${node}`}: ${plainMessage(message)}${origin === undefined ? '' : ` (${origin})`}`;
  const before = operations.filter((each) => each.index < index);
  const suspects = suspectActions(
    Array.isArray(rows) ? rows.filter(Array.isArray) : [],
    before,
    underLoad === true,
  );
  const finding: Finding = {
    type: 'invariant-broken',
    title: name,
    kind: 'safety',
    summary,
    entries: suspects.map((each) => each.index),
    details: { invariant: name, markIndex: index, message },
  };
  return { verdict: invalid('safety'), summary, findings: [finding] };
}
