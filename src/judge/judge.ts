/**
 * The judge: runs checks in a separate process with a memory limit, so that no history can crash or
 * block this one.
 *
 * Checkers limit their own time and memory. The process is a second safeguard: when it runs out of
 * memory, or does not respond for too long, it is killed. The current check is then `unknown
 * (budget)`, unless it had already found a violation, and the remaining checks run in a new
 * process. They do the same when a check crashes the process.
 */
import { harnessError } from '../core/errors.ts';
import type { PartialResultListener } from '../core/seams/checker.ts';
import type { CheckResult } from '../core/findings/verdict.ts';
import { nameOf } from '../config/definitions/own-spec.ts';
import { noProblems } from '../store/formats/problems.ts';
import { type Child, startChild, type Stdin, timerMsMax } from './child.ts';
import { toError, toFailure } from './failure.ts';
import type { FromJudge, Loaded, ToJudge } from './messages.ts';
import type { Judgement, JudgeRequest, TimedCheck } from './request.ts';
import { failedCheck, noticeMs, outOfBudget } from './run-checks.ts';

export interface Judge extends AsyncDisposable {
  /** Starts the process ahead of the request for a run, which then is answered sooner. */
  prepare(): void;
  /**
   * Only one request at a time. Rejects with a `DspError` for unreadable sources and unknown names.
   * `onViolation` is called when a check is certain of one, before it explains it.
   */
  judge(request: JudgeRequest, onViolation?: PartialResultListener): Promise<Judgement>;
}

export interface JudgeLimits {
  /** The limit of the process's heap. */
  readonly memoryBytesMax: number;
  /**
   * Added to the time limit of a check: for starting, for reading the history, and for a checker to
   * notice that its time is over.
   */
  readonly graceMs: number;
  /** `inherit` to read a history from the standard input. */
  readonly stdin: Stdin;
}

/** Uses one process for all requests, which makes judging many files faster. */
export function openJudge({
  memoryBytesMax,
  graceMs = graceMsDefault,
  stdin = 'ignore',
}: Pick<JudgeLimits, 'memoryBytesMax'> & Partial<JudgeLimits>): Judge {
  let child: Child | undefined;
  const end = async () => {
    await child?.end();
    child = undefined;
  };
  return {
    prepare() {
      child ??= startProcess(memoryBytesMax, stdin);
      if (child.process.connected) child.process.send('prepare' satisfies ToJudge, () => undefined);
    },
    async judge(request, onViolation) {
      // It may have ended while it waited, for example by a Ctrl-C during its start.
      if (child?.process.connected === false) await end();
      const kept: TimedCheck[] = [];
      let seen: Loaded = { operations: 0, torn: false, problems: noProblems };
      while (kept.length < request.checks.length) {
        child ??= startProcess(memoryBytesMax, stdin);
        const remaining = { ...request, checks: request.checks.slice(kept.length) };
        let soFar: CheckResult | undefined;
        let isLoaded = false;
        const ended = await converse(child, remaining, graceMs, {
          onLoaded({ operations, torn, problems, outline }) {
            isLoaded = true;
            seen = { operations, torn, problems, ...(outline && { outline }) };
          },
          onFound(found) {
            // A violation in a damaged history may still end as `unknown`.
            if (soFar === undefined && !seen.torn && seen.problems.count === 0)
              onViolation?.(found);
            soFar = found;
          },
          onChecked(check) {
            soFar = undefined;
            kept.push(check);
          },
        });
        if (ended.how === 'done') break;
        await end();
        if (ended.how === 'failed' && !(ended.isLost && isLoaded)) throw ended.error;
        const checker = nameOf(request.checks[kept.length]!);
        kept.push({
          checkMs: request.budget.timeMsMax,
          ...(ended.how === 'failed'
            ? {
                result: failedCheck(checker, ended.error, soFar),
                failure: toFailure(ended.error),
              }
            : { result: outOfBudget(checker, ended.why, soFar) }),
        });
      }
      return { ...seen, checks: kept };
    },
    [Symbol.asyncDispose]: end,
  };
}

const graceMsDefault = 60_000;

function startProcess(memoryBytesMax: number, stdin: Stdin): Child {
  const megabytes = Math.max(heapMegabytesMin, Math.ceil(memoryBytesMax / 2 ** 20));
  const flags = [`--max-old-space-size=${megabytes}`, `--max-semi-space-size=${youngMegabytesMax}`];
  return startChild(import.meta.url, 'judge-main', flags, stdin);
}

/**
 * A history consists of long-lived objects, so memory for short-lived ones would be missing for a
 * large history.
 */
const youngMegabytesMax = 16;

/** With less, Node may not even start. */
const heapMegabytesMin = 64;

interface Listener {
  onLoaded(loaded: Loaded): void;
  onFound(soFar: CheckResult): void;
  onChecked(check: TimedCheck): void;
}

type Ended =
  | { readonly how: 'done' }
  /** `isLost`: the process ended by itself, perhaps because of the current check. */
  | { readonly how: 'failed'; readonly error: Error; readonly isLost?: boolean }
  | { readonly how: 'cut-off'; readonly why: string };

/**
 * Sends the request and handles messages until the request is done, the process ends, or no message
 * arrives for too long.
 */
function converse(
  { process: child, exitMessage, lastLine }: Child,
  request: JudgeRequest,
  graceMs: number,
  listener: Listener,
): Promise<Ended> {
  return new Promise((resolve) => {
    const silentFor = (beyondMs: number) =>
      setTimeout(
        () => settle({ how: 'cut-off', why: 'its time was over' }),
        Math.min(timerMsMax, request.budget.timeMsMax + beyondMs),
      );
    let timer = silentFor(graceMs);
    const onMessage = (message: unknown) => {
      const said = message as FromJudge;
      clearTimeout(timer);
      timer = silentFor(said.kind === 'own-checker' ? Math.min(graceMs, 2 * noticeMs) : graceMs);
      if (said.kind === 'own-checker') return;
      if (said.kind === 'loaded') listener.onLoaded(said);
      else if (said.kind === 'found') listener.onFound(said.soFar);
      else if (said.kind === 'checked') listener.onChecked(said.check);
      else if (said.kind === 'done') settle({ how: 'done' });
      else settle({ how: 'failed', error: toError(said.failure) });
    };
    const onError = (error: Error) => settle({ how: 'failed', error });
    const onClose = (status: number | null, signal: string | null) =>
      settle(endOf(exitMessage(), lastLine(), signal ?? `status ${status}`));
    const settle = (ended: Ended) => {
      clearTimeout(timer);
      child.off('message', onMessage).off('error', onError).off('close', onClose);
      resolve(ended);
    };
    child.on('message', onMessage).on('error', onError).on('close', onClose);
    child.send(request, (error) => {
      if (error !== null) onError(error);
    });
  });
}

/**
 * Interprets the unexpected end of the process. If memory ran out, either V8 printed a message, or
 * the kernel killed the process without any.
 */
function endOf(exitMessage: string, lastLine: string, how: string): Ended {
  if (how === 'SIGKILL' || /out of memory|allocation failed/i.test(exitMessage))
    return { how: 'cut-off', why: 'the memory of its process was full' };
  return {
    how: 'failed',
    error: harnessError(`the judging process ended with ${how}: ${lastLine}`),
    isLost: true,
  };
}
