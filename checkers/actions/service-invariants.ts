/** service-invariants: the assertions of a workload's `invariants` held. */
import { type ActionMarks, actionMarks } from '../../src/core/model/action-marks.ts';
import { eachEntry, marksIn } from '../../src/core/history/entry-columns.ts';
import { actionsIn, type PerformedAction } from '../../src/core/history/performed-actions.ts';
import { type Finding, invalid, unknown, valid } from '../../src/core/findings/verdict.ts';
import { counted } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { plainMessage } from './headline.ts';
import { type Part, resultOf } from './parts.ts';
import { suspectsOf } from './suspects.ts';

export const serviceInvariants: NamedChecker = {
  name: 'service-invariants',
  description: 'the invariants of a workload of actions held',
  spec: { checker: 'service-invariants' },
  check({ history }) {
    const operations = actionsIn(eachEntry(history));
    const marks = actionMarks(marksIn(history), 'invariant');
    const parts = marks.map((mark) => judge(mark, operations));
    if (marks.every(({ underLoad }) => underLoad))
      parts.push({
        verdict: unknown('vacuous'),
        summary: 'no invariant was checked after healing',
      });
    return resultOf('service-invariants', parts);
  },
};

function judge(
  mark: Partial<ActionMarks['invariant']> & { readonly index: number },
  operations: readonly PerformedAction[],
): Part {
  const { name = '', failure, underLoad, times, unfinished, node, index } = mark;
  if (!failure && times === 0)
    return { verdict: unknown('vacuous'), summary: `"${name}" could not be checked under load` };
  if (!failure) {
    const when = times === undefined ? 'after healing' : `${counted(times, 'time')} under load`;
    return { verdict: valid, summary: `"${name}" held ${when}` };
  }
  if (unfinished !== undefined)
    return { verdict: unknown('undecided'), summary: `the run did not wait for "${name}" to hold` };
  const { message, origin, rows } = failure;
  const summary = `the invariant "${name}" is broken${underLoad ? ' under load' : ''}${node === undefined ? '' : ` at ${node}`}: ${plainMessage(message)}${origin === undefined ? '' : ` (${origin})`}`;
  const before = operations.filter((each) => each.index < index);
  const suspects = suspectsOf(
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
