/**
 * The `once` checker: an action that succeeded took effect exactly once, an action of unknown
 * outcome at most once, and an action that failed never.
 *
 * Every action has a unique id, which it stores in the service. After healing, the workload's
 * `once.ACTION` function reads the stored ids back, and the run records them in a `once` mark (an
 * entry of dsp in the history). This checker compares these ids with the outcomes that clients saw.
 */
import { type ActionMarks, actionMarks } from '../../src/core/model/action-marks.ts';
import { eachEntry, marksIn } from '../../src/core/history/entry-columns.ts';
import { actionsIn, type PerformedAction } from '../../src/core/history/performed-actions.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import {
  describeVerdict,
  type Finding,
  invalid,
  unknown,
  valid,
} from '../../src/core/findings/verdict.ts';
import { shownList } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { compareEffects, type ActionEffects } from './effects.ts';
import { type PartialResult, combineResults } from './parts.ts';
import { type OnceMark, stillQueuedText, withQueuedJobs } from './queued-results.ts';
import { spanAt, type StepSpan, stepSpans } from '../../src/core/history/sweep-spans.ts';
import { present } from '../../src/core/data/present.ts';
import { fields } from '../../src/core/data/fields.ts';

export const once: NamedChecker = {
  name: 'once',
  description: 'actions that succeeded took effect exactly once, and those that failed never',
  spec: { checker: 'once' },
  check({ history }) {
    const operations = actionsIn(eachEntry(history));
    const marks = marksIn(history);
    const results = actionMarks(marks, 'once');
    const spans = stepSpans(marks);
    const parts =
      spans.length === 0
        ? results.map((mark) => judge(mark, operations))
        : judgeSteps(results, operations, spans);
    const noResult = { verdict: unknown('vacuous'), summary: 'once has returned no result' };
    return combineResults('once', parts.length > 0 ? parts : [noResult]);
  },
};

/**
 * Judges a sweep: a run that injects one fault in each step, and records a result after each. A
 * result covers all actions so far, so each violation is reported only the first time that it
 * appears.
 */
function judgeSteps(
  recorded: readonly OnceMark[],
  operations: readonly PerformedAction[],
  spans: readonly StepSpan[],
): PartialResult[] {
  const results = withQueuedJobs(recorded, operations);
  const reported = new Set<string>();
  const keyOf = ({ type, entries }: Finding): string => `${type} ${entries[0]}`;
  return results.flatMap((mark) => {
    const before = operations.filter(({ index }) => index < mark.index);
    const part = judge(mark, before, (found) =>
      assignToSteps(
        found.filter((each) => !reported.has(keyOf(each))),
        mark.index,
        spans,
      ),
    );
    for (const each of part.findings ?? []) reported.add(keyOf(each));
    // A result that is valid or vacuous counts only if it is the action's last, which covers the
    // earlier ones.
    const isLast = mark === results.findLast(({ action }) => action === mark.action);
    return isLast || !/^valid|vacuous/.test(describeVerdict(part.verdict)) ? [part] : [];
  });
}

/**
 * Assigns each violation to a step of the sweep. That is normally the step after which it appeared,
 * as when a kill loses older writes. But if only actions of earlier steps were repeated, the faults
 * of those steps caused a late retry.
 */
function assignToSteps(
  found: readonly Finding[],
  markIndex: number,
  spans: readonly StepSpan[],
): Finding[] {
  const current = spanAt(spans, markIndex);
  // The step in which the finding's action began. The first step has no fault, so it is left out.
  const originOf = ({ entries }: Finding) => spanAt(spans.slice(1), entries[0]!);
  const fromCurrentStep = found.filter((each) => originOf(each) === current);
  const withStep = (each: Finding): Finding => {
    const isLate = fromCurrentStep.length === 0 && each.type !== 'acknowledged-but-lost';
    const step = ((isLate ? originOf(each) : undefined) ?? current)?.id;
    return { ...each, ...present({ step }), details: { ...fields(each.details), markIndex } };
  };
  // The findings about this step's own actions come first.
  return [...new Set([...fromCurrentStep, ...found])].map(withStep);
}

/**
 * Judges one recorded result. `select` may filter and annotate the violations before they are
 * reported.
 */
function judge(
  { action = '', ids, unfinished, node, coversReadBacks, awaitsUndo }: Partial<ActionMarks['once']>,
  operations: readonly PerformedAction[],
  select = (found: Finding[]): Finding[] => found,
): PartialResult {
  if (!Array.isArray(ids))
    return { verdict: unknown('torn'), summary: `the result of once.${action} is damaged` };
  const effects = compareEffects(action, ids as number[], operations, coversReadBacks);
  const { foreign, missing, refused, acknowledged } = effects;
  // If some values are not ids, the workload read the wrong data, and duplicates mean nothing.
  if (foreign.length > 0)
    return {
      verdict: unknown('check-failed'),
      summary: `once.${action} returned ${shownList(foreign)}, and no action had such an id`,
    };
  // If the run stopped waiting early (`unfinished`), a missing effect may still arrive. With
  // `awaitsUndo`, the effect of a failed action may still be undone. Neither is a violation then.
  const excused =
    unfinished === undefined ? {} : { missing: [], ...(awaitsUndo && { refused: [] }) };
  const findings = select(violationsIn({ ...effects, ...excused })).map((each) =>
    node === undefined
      ? each
      : Object.assign(each, { summary: `${each.summary}, as read at ${node}` }),
  );
  const [first] = findings;
  if (first !== undefined) {
    const total = findings.length > 1 ? `; ${grouped(findings.length)} violations in all` : '';
    return { verdict: invalid('safety'), summary: first.summary + total, findings };
  }
  if (unfinished !== undefined && missing.length + refused.length > 0) {
    const reason = whyUnfinished[unfinished] ?? whyUnfinished['cut-short'];
    const expected = missing.length > 0 ? 'taken effect' : 'been undone';
    const summary = `${grouped(missing.length || refused.length)} of ${action} had not yet ${expected}, and ${reason}`;
    return { verdict: unknown('undecided'), summary };
  }
  if (acknowledged === 0) return { verdict: unknown('vacuous'), summary: `no ${action} succeeded` };
  return {
    verdict: valid,
    summary: `${action} took effect once for each of ${grouped(acknowledged)} successes, and for ${grouped(effects.unknownFound)} of ${grouped(effects.unknown)} unknown outcomes`,
  };
}

const whyUnfinished = {
  'catching-up': 'others were still arriving: raise --recovery-bound-seconds',
  'cut-short': 'the run did not wait for them',
  queued: `their jobs are ${stillQueuedText}`,
};

/** The quickest duplicate comes first, because the fewest unrelated faults overlap it. */
function violationsIn({ repeated, refused, missing }: ActionEffects): Finding[] {
  const times = (count: number) => (count === 2 ? 'twice' : `${grouped(count)} times`);
  return [
    ...repeated
      .toSorted((a, b) => durationOf(a) - durationOf(b))
      .map((each) =>
        finding('took-effect-twice', each, each.count, `took effect ${times(each.count)}`),
      ),
    ...missing.map((each) =>
      finding('acknowledged-but-lost', each, 0, 'was acknowledged and is lost'),
    ),
    ...refused.map((each) =>
      finding('refused-but-took-effect', each, 1, `failed (${each.error}) and yet took effect`),
    ),
  ];
}

const durationOf = ({ callNs, returnNs }: PerformedAction): number =>
  Math.min(returnNs - callNs, Number.MAX_SAFE_INTEGER);

const finding = (
  type: string,
  { action, id, index }: PerformedAction,
  count: number,
  problem: string,
): Finding => ({
  type,
  title: action,
  kind: 'safety',
  summary: `${action} ${id} ${problem}`,
  entries: [index],
  details: { action, id, count },
});
