/**
 * Records what a workload of actions reports (failed assertions, broken invariants, warnings and
 * errors in its own code) as marks in the history. Repeated reports are dropped, so that the
 * history stays small.
 */
import { plainMessage } from '../../../checkers/actions/headline.ts';
import type { ActionMarks, NoteMark } from '../../core/model/action-marks.ts';
import type { Violation } from '../../judge/live/messages.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';

export interface ActionNotes {
  readonly note: NoteMark;
  /** Whether the workload's code has thrown, or one of its assertions has failed. */
  readonly hasProblem: () => boolean;
}

/** The most distinct errors of the workload's code that are recorded. */
const errorsMax = 5;
/**
 * The most failed assertions that are recorded. The limit is per action, so that a frequent failure
 * cannot hide a rare one.
 */
const assertionsMax = 20;

/** `onViolation` gets each kind of violation once, as soon as it is certain. */
export function actionNotes(
  interpreter: () => Pick<Interpreter, 'note'>,
  onViolation: (violation: Violation) => void,
): ActionNotes {
  const errors = new Set<string>();
  const warnings = new Set<string>();
  /** The number of failed assertions of each action. */
  const assertions = new Map<string, number>();
  /**
   * For each kind of mark: counts it, reports a violation if it is one, and returns whether it goes
   * into the history.
   */
  const shouldRecord: {
    readonly [Name in keyof ActionMarks]: (value: ActionMarks[Name]) => boolean;
  } = {
    once: () => true,
    'not-inspected': () => true,
    'read-back-failed': () => true,
    'workload-warning'({ type, title }) {
      const isNew = !warnings.has(`${type} ${title}`);
      warnings.add(`${type} ${title}`);
      return isNew;
    },
    'server-error': () => true,
    invariant({ name: title, failure, underLoad }) {
      const summary = `the invariant "${title}" is broken: ${plainMessage(failure?.message)}`;
      if (failure !== undefined && underLoad)
        onViolation({ checker: 'service-invariants', type: 'invariant-broken', title, summary });
      return true;
    },
    'assertion-failed'({ action, id, message }) {
      const count = assertions.get(action) ?? 0;
      assertions.set(action, count + 1);
      const summary = `${action} ${id} failed an assertion: ${plainMessage(message)}`;
      if (count === 0)
        onViolation({ checker: 'actions', type: 'assertion-failed', title: action, summary });
      return count < assertionsMax;
    },
    'workload-error'({ message }) {
      if (errors.has(message) || errors.size >= errorsMax) return false;
      errors.add(message);
      return true;
    },
  };
  return {
    note(name, value) {
      if (shouldRecord[name](value)) interpreter().note(name, value);
    },
    hasProblem: () => errors.size + assertions.size > 0,
  };
}
