/**
 * Calls of `node:fs` as generators, so that each is written once for all three styles. A call
 * yields before every step that needs the disk: synchronous calls go on at once, because virtual
 * time cannot pass within them; the others wait for the disk.
 */
import type { SimulatedFile } from '../../../runtimes/disks/model/file.ts';
import type { NodeJsHost } from '../host.ts';

/** Work of the disk that a step waits for. Steps on the same file take place one after another. */
export interface Work {
  readonly ms: number;
  readonly file?: SimulatedFile | undefined;
}

export type Operation<T> = Generator<Work, T, undefined>;

type Done<T> = (error: unknown, value?: T) => void;

/** The duration of a step that only changes what the operating system has cached. */
export const cached: Work = { ms: 0.02 };

/** `spend` gets the time that each step would have waited for. */
export function runAtOnce<T>(operation: Operation<T>, spend?: (ms: number) => void): T {
  for (;;) {
    const step = operation.next();
    if (step.done === true) return step.value;
    spend?.(step.value.ms);
  }
}

export interface Scheduler {
  /** Throws what the operation throws before its first step: complaints about arguments. */
  readonly start: <T>(operation: Operation<T>, done: Done<T>) => void;
  readonly promise: <T>(operation: Operation<T>) => Promise<T>;
}

/** Most calls find a free thread at once; some are overtaken by later ones. */
const threadDelayMs = (fraction: number, msMax = 0.5): number => fraction ** 4 * msMax;

export type HostOfScheduler = Pick<NodeJsHost, 'monotonicNow' | 'after' | 'random'> &
  Partial<Pick<NodeJsHost, 'rules' | 'fileDelayMs'>>;

export function schedulerOn(host: HostOfScheduler): Scheduler {
  const freeAtMs = new WeakMap<SimulatedFile, number>();
  const threads = host.rules?.eventLoop === true ? host.random.fork('file threads') : undefined;
  const work = ({ ms, file }: Work, next: () => void): void => {
    const nowMs = host.monotonicNow();
    const endMs = Math.max(nowMs, (file && freeAtMs.get(file)) ?? 0) + ms;
    if (file !== undefined) freeAtMs.set(file, endMs);
    host.after(endMs - nowMs, next);
  };
  const wait = (step: Work, next: () => void): void => {
    if (threads === undefined) return work(step, next);
    const delayMs = threadDelayMs(threads.fraction(), host.fileDelayMs);
    if (step.file === undefined) work({ ms: delayMs + step.ms }, next);
    else host.after(delayMs, () => work(step, next));
  };
  const goOn = <T>(operation: Operation<T>, done: Done<T>): void => {
    let step: IteratorResult<Work, T>;
    try {
      step = operation.next();
    } catch (error) {
      return done(error);
    }
    if (step.done === true) done(null, step.value);
    else wait(step.value, () => goOn(operation, done));
  };
  const start = <T>(operation: Operation<T>, done: Done<T>): void => {
    const first = operation.next();
    if (first.done === true) host.after(0, () => done(null, first.value));
    else wait(first.value, () => goOn(operation, done));
  };
  return {
    start,
    promise: (operation) =>
      new Promise((resolve, reject) => {
        start(operation, (error, value) =>
          error === null ? resolve(value as never) : reject(error as Error),
        );
      }),
  };
}
