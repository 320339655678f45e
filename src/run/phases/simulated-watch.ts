/**
 * Judges a simulated sweep between its steps. Such a run must depend only on its plan, so this
 * watch takes no options, and works in the run's own process and only on request. Checkers never
 * wait for the event loop, so no virtual time passes meanwhile.
 */
import { earlyCheck } from '../../../checkers/early.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { modeNameOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { growingHistory } from '../../judge/live/growing-history.ts';
import { jsonCopy } from '../../simulator/network/json-copy.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { budgetOf, checkerSpecsOf } from '../verdict/checker-specs.ts';
import { type LoadWatch, violationSeen } from './load-watch.ts';

interface SimulatedWatch extends LoadWatch {
  /** Called with every entry of the history. */
  note(entry: Entry): void;
}

/** Undefined unless the run is a sweep with a check that can judge an unfinished history. */
export function watchSimulatedSweep(plan: Plan): SimulatedWatch | undefined {
  if (modeNameOf(plan) !== 'sweep') return undefined;
  const checks = checkerSpecsOf(plan).flatMap((spec) => earlyCheck(spec) ?? []);
  if (checks.length === 0) return undefined;
  const history = growingHistory(checks, budgetOf(plan));
  // Set only while the load lasts.
  let recorder: Pick<Interpreter, 'note'> | undefined;
  const end = async (): Promise<void> => {
    recorder = undefined;
  };
  return {
    note(entry) {
      // A client may change a value after it was recorded.
      if (isClient(entry.process)) history.add(jsonCopy(entry));
    },
    prepare: () => undefined,
    begin(interpreter) {
      recorder = interpreter;
      return new AbortController().signal;
    },
    // What the run itself finds has a mark already, and a simulation prints nothing early.
    report: () => undefined,
    async judgeNow() {
      if (recorder === undefined) return;
      // The mark has no summary, or rewording a finding would break the replay of recorded runs.
      for await (const { checker, type } of history.judge({ isAwaited: true }))
        recorder.note(violationSeen, { checker, type });
    },
    end,
    [Symbol.asyncDispose]: end,
  };
}
