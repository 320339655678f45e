/** What a workload of actions adds to the phases of a run. */
import { rootCauseOf } from '../../core/errors.ts';
import { ActionLog } from '../../core/history/performed-actions.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { type ActionNotes, actionNotes } from './action-notes.ts';
import { Inspector } from './inspector.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import type { Stage } from './stage.ts';

export interface ActionsRun extends ActionNotes {
  readonly log: ActionLog;
  readonly inspector: Inspector;
  /**
   * Notes what is wrong with the workload. False if the clients did not even reach the service,
   * which is more likely a matter of ports or the network.
   */
  afterWarmUp(anySucceeded: boolean, failures: ReadonlyMap<NodeId, unknown>): Promise<boolean>;
  /** Checks the invariants that must hold under load, until the load has ended. */
  during(load: Promise<unknown>): Promise<void>;
}

/** Undefined for other workloads. */
export function actionsRun(
  { plan, cast, cluster, ofUser, loadWatch, signal }: Stage,
  interpreter: () => Interpreter,
): ActionsRun | undefined {
  const inspections = cast.workload.inspections?.();
  if (inspections === undefined) return undefined;
  const { note, hasProblem } = actionNotes(interpreter, (seen) => loadWatch?.report(seen));
  const log = new ActionLog();
  const inspector = new Inspector({
    plan,
    cluster,
    inspections,
    operations: log.actions,
    note,
    sink: ofUser?.errors.sink,
    signal,
  });
  return {
    note,
    hasProblem,
    log,
    inspector,
    async afterWarmUp(anySucceeded, failures) {
      if (hasProblem() || signal.aborted) return true;
      if (anySucceeded) await inspector.beforeLoad();
      else if (!log.actions.some(({ error }) => error?.startsWith('HTTP '))) return false;
      else note('workload-error', { message: `no action succeeds: ${answersIn(failures)}` });
      return true;
    },
    async during(load) {
      const ended = new AbortController();
      const watching = inspector.underLoad(ended.signal);
      try {
        await load;
      } finally {
        ended.abort();
        await watching;
      }
    },
  };
}

const answersIn = (failures: ReadonlyMap<NodeId, unknown>): string =>
  rootCauseOf([...failures.values()][0]);
