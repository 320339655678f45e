/**
 * The `actions` checker: no assertion in an action failed, and the workload itself works. An error
 * in the workload's code, or an action that never succeeded, makes the run `unknown`, because it
 * says nothing about the system.
 */
import { largestGroup } from '../../src/core/data/largest-group.ts';
import { type ActionMarks, actionMarks } from '../../src/core/model/action-marks.ts';
import { eachEntry, marksIn } from '../../src/core/history/entry-columns.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { actionsIn, type PerformedAction } from '../../src/core/history/performed-actions.ts';
import { type Finding, invalid, unknown, valid } from '../../src/core/findings/verdict.ts';
import { type GivenOptions, readOptions, yesOrNo } from '../claims/options.ts';
import { counted } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { plainMessage } from './headline.ts';
import { type Part, resultOf } from './parts.ts';
import { serverErrors } from './server-errors.ts';
import { spanAt, stepSpans } from '../../src/core/history/sweep-spans.ts';
import { present } from '../../src/core/data/present.ts';

/** The option `onlyErrors` is for an exploration, whose only operations are the warm-up's. */
export function actionsFrom(options: GivenOptions): NamedChecker {
  const { checksNothing = false, onlyErrors = false } = readOptions('actions', options, {
    checksNothing: yesOrNo,
    onlyErrors: yesOrNo,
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
      const result = resultOf('actions', [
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
 * A run without final reads has already failed to recover. `--known` can excuse that, but never a
 * failed check, so the unreadable service is not counted a second time.
 */
function notInspected(marks: readonly Entry[]): Part[] {
  const hasRecovered = marks.some(
    ({ process, f }) => process === phaseProcess && f === 'final-reads',
  );
  return actionMarks(marks, 'not-inspected').map(({ message }) => ({
    verdict: hasRecovered ? unknown('check-failed') : valid,
    summary: `the service could not be read after healing: ${message}`,
  }));
}

const workloadError = (problem: string): Part => ({
  verdict: unknown('check-failed'),
  summary: `error in the workload: ${problem}`,
});

const warning = (
  { type, title, message, id, index }: Partial<ActionMarks['workload-warning']> & { index: number },
  operations: readonly PerformedAction[],
): Finding => ({
  type: String(type),
  title: String(title),
  kind: 'note',
  warning: true,
  summary: String(message),
  entries: [operations.find((each) => each.id === id)?.index ?? index],
});

/**
 * An assertion that fails for a single client, before any load or fault, is probably a bug in the
 * workload, so it is reported as one.
 */
function failedAssertions(marks: readonly Entry[], operations: readonly PerformedAction[]): Part[] {
  const load = marks.find(({ process, f }) => process === phaseProcess && f === 'load');
  const failures = actionMarks(marks, 'assertion-failed');
  const byId = new Map(failures.length === 0 ? [] : operations.map((each) => [each.id, each]));
  const spans = stepSpans(marks);
  const reportedActions = new Set<string>();
  return failures.flatMap(({ action = '', id = 0, message, origin, index }): Part[] => {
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

function neverSucceeded(attempts: readonly PerformedAction[]): Part[] {
  if (attempts.some(({ outcome }) => outcome === 'ok')) return [];
  const { action, requests, error } = largestGroup(attempts, (each) => each.error)[0]!;
  const summary = `the action ${action} never succeeded in ${counted(attempts.length, 'attempt')} (${requests.at(-1) ?? error}): check its request, and the data that it needs`;
  return [{ verdict: unknown('vacuous'), summary }];
}
