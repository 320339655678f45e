/** Writes the marks of a workload of actions into the history, and keeps repeats of them few. */
import type { ActionMarks, NoteMark } from '../core/action-marks.ts';
import type { Interpreter } from './interpreter.ts';

export interface ActionNotes {
  readonly note: NoteMark;
  /** Whether the workload's code has thrown, or one of its assertions has failed. */
  readonly hasProblem: () => boolean;
}

const errorsMax = 5;
/** For each action, so that a frequent failure cannot hide a rare one. */
const assertionsMax = 20;

export function actionNotes(interpreter: () => Pick<Interpreter, 'note'>): ActionNotes {
  const errors = new Set<string>();
  const assertions = new Map<string, number>();
  const note: NoteMark = (name, value) => {
    if (name === 'workload-error') {
      const { message } = value as ActionMarks['workload-error'];
      if (errors.has(message) || errors.size >= errorsMax) return;
      errors.add(message);
    }
    if (name === 'assertion-failed') {
      const { action } = value as ActionMarks['assertion-failed'];
      const count = assertions.get(action) ?? 0;
      if (count >= assertionsMax) return;
      assertions.set(action, count + 1);
    }
    interpreter().note(name, value);
  };
  return { note, hasProblem: () => errors.size + assertions.size > 0 };
}
