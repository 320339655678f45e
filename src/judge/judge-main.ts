/**
 * The entry point of the judge's child process (see `judge.ts`). It handles one request at a time:
 * it reads the source, runs the checks, and reports each result before the next check begins, so
 * that finished results survive a crash of this process.
 *
 * It ends with its parent process. Signals from the terminal are left to the parent: an interrupted
 * run is still judged.
 */
import { flushCompileCache } from 'node:module';
import { dataError } from '../core/errors.ts';
import { eachEntry, operationCount } from '../core/history/entry-columns.ts';
import { HistoryTooLarge } from '../core/history/lists.ts';
import type { Budget } from '../core/seams/checker.ts';
import type { Workload } from '../core/seams/workload.ts';
import { checkerNameOf } from '../config/definitions/custom-checker-spec.ts';
import type { ReadHistory } from '../store/formats/history-builder.ts';
import { EntryError } from '../core/history/entry-error.ts';
import { serializeError } from './failure.ts';
import { reportUnexpectedExit } from './unexpected-exit.ts';
import { importAllCheckers, loadChecker } from './load-checker.ts';
import { budgetBeside, importRunReaders, type LoadedSource, loadSource } from './load-source.ts';
import type { FromJudge, Loaded, ToJudge } from './messages.ts';
import { endWithParent } from './orphan-watch.ts';
import type { CheckSource, JudgeRequest, TimedCheck } from './request.ts';
import { type FinishedCheck, importExplanations, runChecks } from './run-checks.ts';
import { outOfBudget } from './unfinished.ts';

// Writes the reason for an unexpected exit to stderr, where the parent reads it.
reportUnexpectedExit();
const parentWatchStarted = endWithParent();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
process.on('message', (request: ToJudge) => {
  if (request === 'prepare') return void importCodeForRuns();
  judge(request)
    // Node saves the cache at exit, but the parent kills this process.
    .finally(flushCompileCache)
    .then(
      () => send({ kind: 'done' }),
      (thrown: unknown) => send({ kind: 'failed', failure: serializeError(thrown) }),
    )
    .catch(() => process.exit());
});

/** A history file needs none of this. */
const importCodeForRuns = () =>
  Promise.all([
    import('./outline.ts'),
    importRunReaders(),
    importAllCheckers(),
    importExplanations(),
  ]);

/** Loads the history, runs the checks, and sends each result to the parent. */
async function judge({
  source,
  checks,
  budget,
  config,
  isSummaryOnly = false,
}: JudgeRequest): Promise<void> {
  await parentWatchStarted;
  const checkers = await Promise.all(
    checks.map((spec) => loadChecker(spec, () => workloadsOf(config))),
  );
  const input = await loadWithin(source, budget);
  if (input === undefined) {
    for (const spec of checks)
      await send({ kind: 'checked', check: tooLarge(checkerNameOf(spec)) });
    return;
  }
  const { columns, torn, problems } = input.history;
  const operations = operationCount(columns);
  const runFields = source.kind === 'run' ? await runFieldsOf(input.history) : {};
  await send({ kind: 'loaded', operations, torn, problems, ...runFields });
  await runChecks(
    checkers,
    { ...input, checkers: checks.map(checkerNameOf), isSummaryOnly },
    budgetBeside(input, budget),
    (check) => send({ kind: 'checked', check: toSendable(check, source, input.history) }),
    // Sent at once, because the checker may exhaust the memory without returning to the event loop.
    (soFar) => void send({ kind: 'found', soFar }).catch(() => process.exit()),
  );
}

async function runFieldsOf(history: ReadHistory): Promise<Pick<Loaded, 'outline'>> {
  const [{ outlineOf }] = await importCodeForRuns();
  return { outline: outlineOf(eachEntry(history)) };
}

/**
 * The workloads of a configuration file with user-defined checkers. The modules are imported here
 * because most requests do not need them.
 */
async function workloadsOf(
  config: string | undefined,
): Promise<Readonly<Record<string, Workload>>> {
  if (config === undefined) return {};
  const { loadConfig } = await import('../config/load.ts');
  const { workloadsIn } = await import('../config/definitions/definitions.ts');
  // The channel must not keep this process alive while the file loads: only an idle process reveals
  // that the file awaits something that never happens.
  process.channel!.unref();
  try {
    return workloadsIn(await loadConfig(config, '.'), []);
  } finally {
    process.channel!.ref();
    // The parent then allows less extra time, because a user's checker may never return.
    await send({ kind: 'own-checker' });
  }
}

/** Converts the error of a finished check to plain data, so that it can be sent to the parent. */
function toSendable(
  { thrown, ...check }: FinishedCheck,
  source: CheckSource,
  history: ReadHistory,
): TimedCheck {
  if (thrown === undefined) return check;
  const error = source.kind === 'file' ? withLine(thrown, source.path, history) : thrown;
  return { ...check, failure: serializeError(error) };
}

/** Undefined if the history does not fit into memory. */
async function loadWithin(
  source: CheckSource,
  { memoryBytesMax }: Budget,
): Promise<LoadedSource | undefined> {
  try {
    return await loadSource(source, memoryBytesMax);
  } catch (thrown) {
    if (thrown instanceof HistoryTooLarge) return undefined;
    throw thrown;
  }
}

const tooLarge = (checker: string): TimedCheck => ({
  result: outOfBudget(checker, 'the history does not fit in memory'),
  checkMs: 0,
});

/** Checkers name an invalid entry by its index. For a file, this replaces it with the line. */
function withLine(thrown: unknown, path: string, { lineOf }: ReadHistory): unknown {
  if (!(thrown instanceof EntryError)) return thrown;
  const message = `${path}:${lineOf(thrown.index)}: ${thrown.problem}`;
  return dataError(message, thrown.hint, thrown);
}

/** Resolves when the message has been sent. */
function send(message: FromJudge): Promise<void> {
  return new Promise((resolve, reject) => {
    process.send!(message, undefined, undefined, (error) =>
      error === null ? resolve() : reject(error),
    );
  });
}
