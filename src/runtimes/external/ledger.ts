/**
 * The ledger of a run's external faults: those that are applied to a cluster which dsp did not
 * start, and so must be undone explicitly. A fault is written to disk before it is applied, and
 * removed only after a check has confirmed that it is gone.
 *
 * A step that fails, or a fault that has no effect, ends the run at once. An `undo` without visible
 * effect is tried again after healing: a restarted etcd member, for example, does not respond while
 * another nemesis keeps the quorum paused.
 */
import { DspError } from '../../core/errors.ts';
import type { ExternalFault, FaultLedger } from '../../core/seams/external.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { hostClock, nsPerMs, sleep } from '../../core/time.ts';
import { createMutex, type Mutex } from '../../network/links/mutex.ts';
import { claimNodes } from '../leftovers/undo-record.ts';
import { commandRunner, runCommandAtExit } from './command.ts';

interface Entry {
  readonly fault: ExternalFault;
  /** Keeps applying and undoing this fault from overlapping. */
  readonly inTurn: Mutex;
  /** `attempted` until a check has confirmed the fault's effect. */
  state: 'active' | 'attempted';
  hasRunUndo: boolean;
}

/**
 * `addresses` are the addresses of the external nodes. Throws if another run uses one of them, or
 * has left a fault there. Disposal undoes nothing, and keeps the record of any remaining faults.
 */
export function openLedger(
  folder: string,
  addresses: readonly string[],
  log: (line: string) => void,
): FaultLedger & Disposable {
  const record = claimNodes(folder, addresses);
  const entries = new Map<string, Entry>();
  const failed = new AbortController();
  let ending: Promise<void> | undefined;
  const save = () => record.save([...entries.values()].map(({ fault }) => pendingOf(fault)));
  // Rethrows, and ends the run unless the fault reports that something else disturbed it.
  const fail = async (fault: ExternalFault, error: unknown): Promise<never> => {
    if ((await fault.isDisturbed?.()) !== true) failed.abort(error);
    throw error;
  };

  const undo = async (name: string): Promise<void> => {
    const entry = entries.get(name);
    await entry?.inTurn(async () => {
      if (entries.get(name) !== entry) return;
      const { fault, hasRunUndo } = entry;
      // The first undo always runs, because a command without visible effect may still have changed
      // something. Later ones run only if the fault may be active.
      if (!hasRunUndo || (await mayBeActive(fault))) {
        entry.hasRunUndo = true;
        await fault.undo().catch(async (error: unknown) => {
          if (await mayBeActive(fault)) await fail(fault, error);
        });
        await waitForEffect(fault, 'undo');
      }
      entries.delete(name);
      save();
      log(`${name} is undone`);
    });
  };

  const onExit = () => undoAtExit([...entries.values()]);
  process.on('exit', onExit);
  return {
    isActiveAlready: (fault) => fault.isActive().catch((error: unknown) => fail(fault, error)),
    async inject(fault) {
      if (ending !== undefined || failed.signal.aborted) throw new Error('the run is ending');
      const entry: Entry = { fault, inTurn: createMutex(), state: 'attempted', hasRunUndo: false };
      entries.set(fault.name, entry);
      await entry.inTurn(async () => {
        try {
          save();
          await fault.apply();
          await waitForEffect(fault, 'apply');
        } catch (error) {
          await fail(fault, error);
        }
        entry.state = 'active';
        log(`${fault.name} is active`);
      });
    },
    undo,
    state: (name) => entries.get(name)?.state,
    undoAll: () => (ending ??= allSettled([...entries.keys()].map(undo), failed.signal)),
    run: commandRunner(folder, log),
    failed: failed.signal,
    [Symbol.dispose]() {
      process.off('exit', onExit);
      record.release();
    },
  };
}

const pendingOf = ({ name, undoneBy }: ExternalFault) => ({
  name,
  undo: typeof undoneBy === 'string' ? undoneBy : commandLine(undoneBy),
});

const mayBeActive = (fault: ExternalFault): Promise<boolean> => fault.isActive().catch(() => true);

const pollMs = 200;

/** Polls until the step has taken effect. Throws after the fault's timeout. */
async function waitForEffect(fault: ExternalFault, step: 'apply' | 'undo'): Promise<void> {
  const deadline = hostClock.now() + fault.timeoutMs * nsPerMs;
  for (;;) {
    let lastError: unknown;
    try {
      if ((await fault.isActive()) === (step === 'apply')) return;
    } catch (error) {
      if (error instanceof DspError && error.code === 'usage') throw error;
      lastError = error;
    }
    if (hostClock.now() > deadline) throw fault.noEffect(step, lastError);
    await sleep(hostClock, pollMs * nsPerMs);
  }
}

/** Waits for all steps. If any fails, throws the error that ended the run, as the likely cause. */
async function allSettled(steps: readonly Promise<void>[], failed: AbortSignal): Promise<void> {
  for (const outcome of await Promise.allSettled(steps))
    if (outcome.status === 'rejected') throw failed.aborted ? failed.reason : outcome.reason;
}

/**
 * Runs the undo commands after an uncaught error or `process.exit()`. Only synchronous code runs
 * then, so their effect cannot be checked, and the record stays.
 */
function undoAtExit(entries: readonly Entry[]): void {
  for (const { undoneBy, timeoutMs } of entries.map(({ fault }) => fault))
    if (typeof undoneBy !== 'string') runCommandAtExit(undoneBy, timeoutMs);
}
