/**
 * The `actions` checker: no assertion in an action failed, and the workload itself works. An action
 * is a function of the user's workload that sends requests to the service. An error in the
 * workload's code, or an action that never succeeded, makes the run `unknown`, because it says
 * nothing about the system.
 *
 * The evidence is in the history's marks, the entries that dsp itself records beside the clients'
 * operations. Each rule below yields parts (a verdict with a summary), and the worst part decides.
 */
import { gradeOf } from '../../src/core/findings/grades.ts';
import { largestGroup } from '../../src/core/data/largest-group.ts';
import { type ActionMarks, actionMarks } from '../../src/core/model/action-marks.ts';
import { eachEntry, marksIn } from '../../src/core/history/entry-columns.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { actionsIn, type PerformedAction } from '../../src/core/history/performed-actions.ts';
import { type Finding, invalid, unknown, valid } from '../../src/core/findings/verdict.ts';
import { type RawCheckerOptions, readCheckerOptions, booleanOption } from '../claims/options.ts';
import { counted } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { plainMessage } from './headline.ts';
import { type PartialResult, combineResults } from './parts.ts';
import { serverErrors } from './server-errors.ts';
import { spanAt, stepSpans } from '../../src/core/history/sweep-spans.ts';
import { present } from '../../src/core/data/present.ts';

/**
 * Creates the checker. `checksNothing` means that the workload has no check at all, which makes the
 * run `unknown`. `onlyErrors` skips the rules about how many actions succeeded. It is for an
 * exploration, whose history has only the operations of the warm-up.
 */
export function actionsFrom(options: RawCheckerOptions): NamedChecker {
  const { checksNothing = false, onlyErrors = false } = readCheckerOptions('actions', options, {
    checksNothing: booleanOption,
    onlyErrors: booleanOption,
  });
  return {
    name: 'actions',
    description: 'every action has succeeded, and no assertion in an action has failed',
    spec: { checker: 'actions', options },
    check(input) {
      const { history } = input;
      const marks = marksIn(history);
      const operations = actionsIn(eachEntry(history));
      const byAction = Map.groupBy(operations, ({ action }) => action);
      const warnings = actionMarks(marks, 'workload-warning').map((mark) =>
        warning(mark, operations),
      );
      const result = combineResults('actions', [
        ...failedAssertions(marks, operations),
        ...actionMarks(marks, 'workload-error').map(({ message }) =>
          workloadError(String(message)),
        ),
        ...(onlyErrors ? [] : serverErrors(marks, operations, input)),
        ...notInspected(marks),
        ...(onlyErrors ? [] : [...byAction.values()].flatMap(neverSucceeded)),
        ...(checksNothing ? [{ verdict: unknown('vacuous'), summary: nothingChecked }] : []),
        byAction.size === 0 && !onlyErrors
          ? { verdict: unknown('vacuous'), summary: 'there were no actions' }
          : {
              verdict: valid,
              summary: `no assertion failed in ${counted(operations.length, 'action')}`,
            },
      ]);
      return { ...result, findings: [...result.findings, ...warnings] };
    },
  };
}

const nothingChecked =
  'the workload checks nothing: add once or invariants, or assert in an action (docs/guides/actions.md)';

/**
 * Reports each check of the workload (`once` or an invariant) that could not read the service after
 * healing.
 *
 * That makes the run `unknown` only if it reached its final reads. A run that did not is already
 * reported as not recovered. The user can accept that finding with `--known`, but cannot accept
 * `check-failed`, so the same outage is not reported again here.
 */
function notInspected(marks: readonly Entry[]): PartialResult[] {
  const hasRecovered = marks.some(
    ({ process, f }) => process === phaseProcess && f === 'final-reads',
  );
  return actionMarks(marks, 'not-inspected').map(({ message }) => ({
    verdict: hasRecovered ? unknown('check-failed') : valid,
    summary: `the service could not be read after healing: ${message}`,
  }));
}

const workloadError = (problem: string): PartialResult => ({
  verdict: unknown('check-failed'),
  summary: `error in the workload: ${problem}`,
});

const warning = (
  { type, title, message, id, index }: Partial<ActionMarks['workload-warning']> & { index: number },
  operations: readonly PerformedAction[],
): Finding => ({
  type: String(type),
  title: String(title),
  ...gradeOf({ harm: 'none' }),
  summary: String(message),
  entries: [operations.find((each) => each.id === id)?.index ?? index],
});

/**
 * Returns a part for each failed assertion. Only the first failure of each action name is
 * `invalid`; later ones just add their findings.
 *
 * An assertion that fails for a single client, before any load or fault, is probably a bug in the
 * workload, so it is reported as one.
 */
function failedAssertions(
  marks: readonly Entry[],
  operations: readonly PerformedAction[],
): PartialResult[] {
  const load = marks.find(({ process, f }) => process === phaseProcess && f === 'load');
  const failures = actionMarks(marks, 'assertion-failed');
  const byId = new Map(failures.length === 0 ? [] : operations.map((each) => [each.id, each]));
  // A sweep injects one fault in each step, and a finding names its step. Other runs have none.
  const spans = stepSpans(marks);
  const reportedActions = new Set<string>();
  return failures.flatMap(({ action = '', id = 0, message, origin, index }): PartialResult[] => {
    const where = origin === undefined ? '' : ` (${origin})`;
    const located = `${message}${where}`;
    if (load === undefined || index < load.index)
      return [
        workloadError(`an assertion in the action ${action} fails before any load: ${located}`),
      ];
    const summary = `${action} ${id} failed an assertion: ${plainMessage(message)}${where}`;
    const finding: Finding = {
      type: 'assertion-failed',
      title: action,
      kind: 'safety',
      summary,
      ...present({ step: spanAt(spans, index)?.id }),
      entries: [byId.get(id)?.index ?? index],
      details: { action, id, message },
    };
    const isNew = !reportedActions.has(action);
    reportedActions.add(action);
    return [{ verdict: isNew ? invalid('safety') : valid, summary, findings: [finding] }];
  });
}

/** Takes all attempts of one action. If none succeeded, reports their most frequent error. */
function neverSucceeded(attempts: readonly PerformedAction[]): PartialResult[] {
  if (attempts.some(({ outcome }) => outcome === 'ok')) return [];
  const { action, requests, error } = largestGroup(attempts, (each) => each.error)[0]!;
  const summary = `the action ${action} never succeeded in ${counted(attempts.length, 'attempt')} (${requests.at(-1) ?? error}): check its request, and the data that it needs`;
  return [{ verdict: unknown('vacuous'), summary }];
}
