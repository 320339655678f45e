/**
 * Judges small history files in this process, because the judge's own process takes longer to start
 * than they take to check.
 *
 * An attempt has the full budget, so its result is the one that the judge's process would give. A
 * watchdog ends it after a moment, before it can block this process or fill its memory. Then, and
 * after any error, the judge's process does the work again.
 *
 * A watchdog is expensive, so one attempt covers a batch: the requested file and those that follow.
 */
import { statSync } from 'node:fs';
import { operationCount } from '../core/history/entry-columns.ts';
import type { Checker } from '../core/seams/checker.ts';
import { standardInput } from '../store/formats/read-history.ts';
import type { Judge } from './judge.ts';
import { loadChecker } from './load-checker.ts';
import { budgetBeside, type LoadedSource, loadFile } from './load-source.ts';
import type { FileSource, Judgement, JudgeRequest } from './request.ts';
import { type FinishedCheck, runChecks } from './run-checks.ts';
import { endShortJob, tuneForShortJob } from './short-job.ts';
import { finishesWithin } from './watchdog.ts';

const fileBytesMax = 256 * 1024;
const attemptMsDefault = 500;
const batchFilesMax = 32;
/** A batch starts no further file after this share of its time, so that the last has enough. */
const startingShare = 0.2;

/**
 * `paths` are the files that will be requested, in order. `attemptMs` limits the time of a batch.
 * Disposing the result ends `judge`.
 */
export function judgingSmallFilesHere(
  judge: Judge,
  paths: readonly string[],
  attemptMs = attemptMsDefault,
): Judge {
  const positions = new Map(paths.map((path, position) => [path, position]));
  let batch: Batch = { files: new Map(), wasInterrupted: false };
  async function attempt(request: FileRequest): Promise<Judgement | undefined> {
    const key = keyOf(request);
    // Code that the watchdog has interrupted may have left the state of its module inconsistent.
    if (!batch.files.has(key) && !batch.wasInterrupted) {
      const next = (positions.get(request.source.path) ?? paths.length) + 1;
      const following = paths
        .slice(next, next + batchFilesMax - 1)
        .map((path) => withPath(request, path));
      batch = await checkBatch([request, ...following], attemptMs);
    }
    const checked = batch.files.get(key);
    batch.files.delete(key);
    return checked && judgementOf(checked, request);
  }
  return {
    ...judge,
    async judge(request, onViolation) {
      const judgement = isFileRequest(request)
        ? await attempt(request).catch(() => undefined)
        : undefined;
      return judgement ?? judge.judge(request, onViolation);
    },
    async [Symbol.asyncDispose]() {
      endShortJob();
      await judge[Symbol.asyncDispose]();
    },
  };
}

/** A request for one check of a file. */
interface FileRequest extends JudgeRequest {
  readonly source: FileSource;
}

const isFileRequest = (request: JudgeRequest): request is FileRequest =>
  request.source.kind === 'file' && request.checks.length === 1;

const withPath = (request: FileRequest, path: string): FileRequest => ({
  ...request,
  source: { ...request.source, path },
});

/** A result that was computed in advance serves only a request with the same options. */
const keyOf = (request: FileRequest): string => JSON.stringify(request);

interface Batch {
  /** By the key of the request. Undefined for a file that is left to the judge's process. */
  readonly files: Map<string, CheckedFile | undefined>;
  readonly wasInterrupted: boolean;
}

interface CheckedFile {
  readonly input: LoadedSource;
  readonly checker: Checker;
  readonly result: ReturnType<Checker['check']>;
  readonly checkMs: number;
}

/** Attempts the first request, and as many of the others as time allows. */
async function checkBatch(requests: readonly FileRequest[], attemptMs: number): Promise<Batch> {
  const files: Batch['files'] = new Map();
  if (!isSmallFile(requests[0]!.source.path)) return { files, wasInterrupted: false };
  const checker = await loadChecker(requests[0]!.checks[0]!, async () => ({}));
  if (requests.length > 1) tuneForShortJob();
  const lastStartMs = performance.now() + startingShare * attemptMs;
  const hasFinished = finishesWithin(attemptMs, () => {
    for (const request of requests) {
      const checked = checkIfSmall(request, checker);
      files.set(keyOf(request), checked);
      // An asynchronous check is still running, and its budget must not be spent on other files.
      if (checked?.result instanceof Promise || performance.now() > lastStartMs) break;
    }
  });
  return { files, wasInterrupted: !hasFinished };
}

/** Undefined if the file is large, and after any error. */
function checkIfSmall(
  { source, budget, isSummaryOnly = false }: FileRequest,
  checker: Checker,
): CheckedFile | undefined {
  try {
    if (!isSmallFile(source.path)) return undefined;
    const input = {
      ...loadFile(source, budget.memoryBytesMax),
      checkers: [checker.name],
      isSummaryOnly,
    };
    const startMs = performance.now();
    const result = checker.check(input, budgetBeside(input, budget), () => undefined);
    // A rejection is handled later, when the file is requested.
    if (result instanceof Promise) result.catch(() => undefined);
    return { input, checker, result, checkMs: performance.now() - startMs };
  } catch {
    return undefined;
  }
}

/** False for a pipe, which cannot be read again. */
function isSmallFile(path: string): boolean {
  if (path === standardInput) return false;
  const stats = statSync(path);
  return stats.isFile() && stats.size <= fileBytesMax;
}

/** Explains the result as the judge's process does. Undefined after an error. */
async function judgementOf(
  { input, checker, result, checkMs }: CheckedFile,
  { budget }: FileRequest,
): Promise<Judgement | undefined> {
  const finished: FinishedCheck[] = [];
  const withResult = { ...checker, check: () => result };
  await runChecks([withResult], input, budget, (check) => void finished.push(check));
  const explained = finished[0]!;
  if (explained.thrown !== undefined) return undefined;
  const { columns, torn, problems } = input.history;
  const checks = [{ result: explained.result, checkMs: checkMs + explained.checkMs }];
  return { operations: operationCount(columns), torn, problems, checks };
}
