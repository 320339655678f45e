/**
 * Judges small history files in this process, because the judge's own process takes longer to start
 * than they take to check.
 *
 * An attempt has the full budget, so its result is the one that the judge's process would give. A
 * watchdog ends it after a moment, before it can block this process or fill its memory. Then, and
 * after any error, the judge's process does the work again.
 */
import { statSync } from 'node:fs';
import { createContext, Script } from 'node:vm';
import { operationCount } from '../core/history/entry-columns.ts';
import type { Checker } from '../core/seams/checker.ts';
import { standardInput } from '../store/formats/read-history.ts';
import type { Judge } from './judge.ts';
import { loadChecker } from './load-checker.ts';
import { budgetBeside, loadFile } from './load-source.ts';
import type { FileSource, Judgement, JudgeRequest, TimedCheck } from './request.ts';
import { runChecks } from './run-checks.ts';

const fileBytesMax = 256 * 1024;
const attemptMsDefault = 500;

/** `attemptMs` limits the reading of a file, and each check. Disposing the result ends `judge`. */
export function judgingSmallFilesHere(judge: Judge, attemptMs = attemptMsDefault): Judge {
  const watchdog = watchdogOf(attemptMs);
  return {
    ...judge,
    async judge(request, onViolation) {
      const { source } = request;
      // Code that the watchdog has interrupted may have left the state of its module inconsistent.
      const judgement =
        source.kind === 'file' && !watchdog.hasFired
          ? await attempt(source, request, watchdog).catch(() => undefined)
          : undefined;
      return judgement ?? judge.judge(request, onViolation);
    },
  };
}

/** Undefined if the file is large or a check did not finish. */
async function attempt(
  source: FileSource,
  { checks, budget }: JudgeRequest,
  watchdog: Watchdog,
): Promise<Judgement | undefined> {
  if (!isSmallFile(source.path)) return undefined;
  const checkers = await Promise.all(checks.map((spec) => loadChecker(spec, async () => ({}))));
  const input = watchdog.run(() => loadFile(source, budget.memoryBytesMax));
  const watched = checkers.map((checker): Checker => ({
    ...checker,
    check: (...args) => watchdog.run(() => checker.check(...args)),
  }));
  const finished: TimedCheck[] = [];
  await runChecks(
    watched,
    { ...input, checkers: checkers.map(({ name }) => name) },
    budgetBeside(input, budget),
    ({ thrown, ...check }) => {
      if (thrown === undefined) finished.push(check);
    },
  );
  if (finished.length < checks.length) return undefined;
  const { columns, torn, problems } = input.history;
  return { operations: operationCount(columns), torn, problems, checks: finished };
}

/** False for a pipe, which cannot be read again. */
function isSmallFile(path: string): boolean {
  if (path === standardInput) return false;
  const stats = statSync(path);
  return stats.isFile() && stats.size <= fileBytesMax;
}

interface Watchdog {
  hasFired: boolean;
  /** Calls `work`, and interrupts it with an error when its time is over. */
  run<T>(work: () => T): T;
}

/** The timeout of a script is Node's only way to interrupt synchronous code in the same thread. */
function watchdogOf(timeout: number): Watchdog {
  const script = new Script('work()');
  const context = createContext({});
  return {
    hasFired: false,
    run<T>(work: () => T): T {
      context['work'] = work;
      try {
        return script.runInContext(context, { timeout }) as T;
      } catch (thrown) {
        if ((thrown as { code?: unknown }).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT')
          this.hasFired = true;
        throw thrown;
      }
    },
  };
}
