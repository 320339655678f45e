/**
 * One run, from its plan to its verdict.
 *
 * The folder and the plan in it exist before anything starts; the history is appended as it
 * happens; the cluster is stopped before the history is judged. A failure of the harness or of the
 * environment also gives a verdict file. Its verdict is `error`, unless the recorded part of the
 * history has a safety violation, which nothing may hide. There is one exception: if the run's
 * folder or temporary files vanish while it runs, the verdict is always `error`, because a node
 * whose disk was removed is not to blame for lost data.
 */
import { join } from 'node:path';
import { firstFailure, messageOf } from '../core/errors.ts';
import { watchStorage } from '../core/host/storage-watch.ts';
import type { Plan } from '../core/model/plan.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import { redactRecord } from '../redaction/records.ts';
import { type Judge, openJudge } from '../judge/judge.ts';
import { removeLeftovers } from '../runtimes/leftovers/leftovers.ts';
import { createRunFolder, runFiles, writeVerdict } from '../store/run-folder.ts';
import { openRunLog } from '../store/run-log.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { interceptUncaughtErrors } from './clients/uncaught-errors.ts';
import { startDeadline } from './deadline.ts';
import { withFoundPorts } from './found-ports.ts';
import type { PortSearch } from './phases/listening-roles.ts';
import { recordRun, type RunInFolder } from './record-run.ts';
import { DiskKeeper } from './recording/kept-disks.ts';
import { bufferDeliveries, recordMessages } from './recording/record-messages.ts';
import { judgeAndRedact } from './recording/redact-folder.ts';
import { beginRedaction, mayHaveSecrets } from './recording/redaction.ts';
import { withWireLog } from './recording/replay-for-wire.ts';
import type { RunOptions } from './run-options.ts';
import { budgetOf } from './verdict/checker-specs.ts';
import { judgeRun } from './verdict/judge.ts';
import { withNewFirst } from './verdict/new-first.ts';
import { withFailure, withLostStorage } from './verdict/with-failure.ts';
import type { Finding } from '../core/findings/verdict.ts';
import { continueSweep } from './clusters/continue-sweep.ts';

export interface RunResult {
  readonly folder: string;
  readonly verdict: VerdictFile;
}

/**
 * Runs the plan. Rejects only when the folder cannot be created or has vanished, or `stopNow`
 * aborts: any other failure is in the verdict.
 */
export async function runPlan(plan: Plan, options: RunOptions): Promise<RunResult> {
  using deadline = startDeadline(plan);
  // A run starts again, in a new folder, if it finds that its services listen on undeclared ports.
  return await withFoundPorts(plan, options, (each, search) =>
    runInNewFolder(each, { ...options, deadline }, search),
  );
}

async function runInNewFolder(
  plan: Plan,
  options: RunOptions,
  portSearch: PortSearch | undefined,
): Promise<RunResult> {
  using _redaction = beginRedaction(plan, options.definitions);
  const folder = createRunFolder(options.outFolder, plan, new Date());
  using storage = watchStorage();
  using _folder = storage.watch(folder, "the run's folder");
  options.onFolder?.(folder);
  try {
    const shared = { options, storage, memoryKey: {} };
    const first = { plan, verdict: await recordAndJudge({ ...shared, plan, folder, portSearch }) };
    const verdict = await continueSweep(first, folder, options, (next, nextFolder, earlier) =>
      recordAndJudge({ ...shared, plan: next, folder: nextFolder, portSearch: undefined }, earlier),
    );
    return { folder, verdict };
  } catch (error) {
    // A vanished folder causes all kinds of errors, and explains them better.
    storage.check();
    throw storage.lost.reason ?? error;
  }
}

/** Runs one cluster. `earlier` are the findings of those before it. */
async function recordAndJudge(
  run: RunInFolder,
  earlier: readonly Finding[] = [],
): Promise<VerdictFile> {
  const { plan, folder, options, storage } = run;
  const { isVirtual } = traitsOf(plan.runtime);
  await using runLog = openRunLog(join(folder, runFiles.log));
  const log = (line: string): void => runLog.write(line);
  using _uncaughtErrors = interceptUncaughtErrors();
  log(`seed ${plan.seed}`);
  // Earlier runs that were killed may have left something behind.
  await removeLeftovers(log);

  // Record the history.
  const deliveries = bufferDeliveries(isVirtual);
  await using judge = openJudge(budgetOf(plan));
  using disks = new DiskKeeper(folder, options.keep);
  const hooks = {
    log,
    onDelivery: deliveries.keep,
    onSettle: () => judge.prepare(),
    imageFolderOf: (node: string) => disks.imageFolderOf(node),
  };
  const recordingError = await recordRun(run, hooks).then(() => undefined, firstFailure);
  storage.check();
  // Why the run ended early: lost storage, another failure, or an interruption. It is undefined if
  // the run completed. Lost storage comes first, because it causes other errors.
  const stopReason: unknown = storage.lost.aborted ? storage.lost.reason : recordingError;
  const isComplete = stopReason === undefined;

  // Judge it.
  let verdict = withNewFirst(await judgeHistory(run, judge, stopReason, log), options.isKnown);
  if (!isComplete)
    log(
      `failed: ${stopReason instanceof Error ? (stopReason.stack ?? '') : messageOf(stopReason)}`,
    );
  log(`verdict ${verdict.verdict}: ${verdict.summary}`);

  // Add the messages and statements that explain the findings.
  if (!verdict.interrupted && isComplete) {
    await recordMessages(folder, plan, options.definitions, verdict.findings, deliveries.all());
    if (isVirtual)
      verdict = withNewFirst(await withWireLog(verdict, folder, plan, options), options.isKnown);
  }

  if (mayHaveSecrets(plan)) verdict = redactRecord(verdict);
  verdict = disks.keepFor(verdict, earlier);
  writeVerdict(folder, verdict);
  return verdict;
}

/**
 * Runs the checkers and redacts the folder. If `stopReason`, the reason why the run ended early, is
 * a failure, it is added to the verdict.
 */
async function judgeHistory(
  { plan, folder, options, storage }: RunInFolder,
  judge: Judge,
  stopReason: unknown,
  log: (line: string) => void,
): Promise<VerdictFile> {
  const { definitions, signal } = options;
  const wasStorageLostInRun = storage.lost.aborted;
  // An interruption ends the run with its signal's reason, which is not a failure.
  const hasFailed = stopReason !== undefined && stopReason !== signal.reason;
  const warn = (line: string): void => {
    log(line);
    options.onSecretKept?.(line);
  };
  // The first pass judges the unredacted folder, with the judge that was prepared during the run.
  // A further pass follows each redaction that could change the verdict, to check that it did not.
  const judged = await judgeAndRedact({ folder, plan, definitions, warn }, async (isFirstPass) => {
    if (isFirstPass) options.stopNow.throwIfAborted();
    options.onProgress?.({
      step: 'check',
      elapsedSeconds: 0,
      progress: undefined,
      leader: undefined,
    });
    return judgeRun(folder, {
      config: definitions.file,
      ...(isFirstPass && { prepared: judge }),
      ...(hasFailed ? { error: messageOf(stopReason) } : {}),
    });
  });

  // If files vanished while the checkers ran, they may have missed some, so this rejects. An
  // earlier loss is already the `stopReason`, and goes into the verdict.
  storage.check();
  if (!wasStorageLostInRun) storage.lost.throwIfAborted();
  if (!hasFailed) return judged;
  const addFailure = wasStorageLostInRun ? withLostStorage : withFailure;
  return addFailure(judged, stopReason, { interrupted: signal.aborted });
}
