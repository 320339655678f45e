/**
 * Ends dsp when a simulated program loops forever or uses too much memory, and reports its line.
 *
 * Such a program never returns to the event loop. So a worker thread watches a heartbeat in shared
 * memory, and interrupts the main thread through the inspector. The worker's code is a string of
 * plain JavaScript, as in `orphan-watch.ts`.
 */
import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { exitImmediately } from '../../core/host/fatal.ts';
import { SimulatorRefusal } from '../simulator-refusal.ts';
import { LeakFinder } from './leak-finder.ts';
import { userCallSite } from './stack-traces.ts';
import { beforeEachCallback, currentProcess } from '../process/node-process.ts';

export interface ProgramLimits {
  /** The CPU time that one event may take. */
  readonly busySeconds: number;
  /** The resident memory of the whole process. Undefined for the default. */
  readonly megabytes: number | undefined;
}

const megabyte = 2 ** 20;
/**
 * How long a program may compute before dsp removes its own signal handlers. The handlers cannot
 * run while the program is busy, and without them a signal such as Ctrl-C ends the process.
 */
const blockedSecondsMax = 2;
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/**
 * How many interrupts may fail to find the program's line before dsp exits without it. Some
 * interrupts land in the code of Node.js or dsp.
 */
const interruptsMax = 100;

// Indexes into `state`, which the worker shares. A memory limit of 0 turns the worker off.
const heartbeatIndex = 0;
const bytesMaxIndex = 1;
const state = new Float64Array(new SharedArrayBuffer(16));
/** The key of the global function that the worker calls in the main thread. */
const hook = Symbol.for('dsp.limits');
let watcher: Worker | undefined;

/**
 * Every 50 ms, the worker checks the heartbeat and the memory. If the heartbeat has not changed for
 * half a second of CPU time, or the memory is over its limit, it calls the hook with the busy
 * seconds and the bytes in use. `seen` is the last heartbeat, and `since` its CPU time.
 */
const workerSource = `
  const { workerData: state } = require('node:worker_threads');
  const { Session } = require('node:inspector');
  const seconds = ({ user, system }) => (user + system) / 1e6;
  let [seen, since] = [0, 0];
  setInterval(() => {
    const now = seconds(process.cpuUsage());
    if (state[${heartbeatIndex}] !== seen || state[${bytesMaxIndex}] === 0) [seen, since] = [state[${heartbeatIndex}], now];
    const bytes = state[${bytesMaxIndex}] === 0 ? 0 : process.memoryUsage.rss();
    if (now - since < 0.5 && bytes <= state[${bytesMaxIndex}]) return;
    const session = new Session();
    session.connectToMainThread();
    const expression = \`globalThis[Symbol.for('dsp.limits')]?.(\${now - since}, \${bytes})\`;
    session.post('Runtime.evaluate', { expression });
    session.disconnect();
  }, 50);
`;

/** Starts the count of busy seconds again. */
export const noteProgress = (): void => void (state[heartbeatIndex]! += 1);

/** Enforces the limits until the result is disposed of. */
export function enforceLimits(limits: ProgramLimits): Disposable {
  watcher ??= new Worker(workerSource, { eval: true, workerData: state, execArgv: [] })
    // If Node.js has no inspector, the run continues without limits.
    .on('error', () => {});
  watcher.unref();
  const megabytesMax = limits.megabytes ?? defaultMegabytes();
  let restoreSignalListeners: (() => void) | undefined;
  let interrupts = 0;
  // Reading the memory before each callback is slow, so that starts only at the limit.
  let leakFinder: LeakFinder | undefined;
  const sampleLeak = (site: string): string | undefined => {
    leakFinder ??= new LeakFinder(() => process.memoryUsage.rss());
    beforeEachCallback(() => leakFinder!.beginCallback());
    return leakFinder.sample(site);
  };
  const beat = (): void => {
    noteProgress();
    restoreSignalListeners?.();
    restoreSignalListeners = undefined;
  };
  /** The hook. It runs on top of the interrupted code, so the stack shows that code's location. */
  const interrupted = (busySeconds: number, bytes: number): void => {
    const node = currentProcess()?.host;
    const location = userCallSite();
    const isTooBusy = busySeconds >= limits.busySeconds;
    const isTooLarge = bytes > megabytesMax * megabyte;
    // Neither a node nor the user's code is running, so dsp itself is at work.
    if (node === undefined && location === '') return;
    if (busySeconds >= blockedSecondsMax) restoreSignalListeners ??= removeSignalListeners();
    if (!isTooBusy && !isTooLarge) return;
    if (location === '') {
      interrupts += 1;
      if (interrupts < interruptsMax) return;
    }
    const culprit = node ?? 'the code of the clients';
    const leak = isTooLarge ? sampleLeak(`${culprit} was running${location}`) : undefined;
    if (leak !== undefined)
      exitImmediately(
        new SimulatorRefusal(
          `the run has taken ${megabytesMax} MB of memory; ${leak}`,
          'look there for memory that only grows, or raise --option sim.memory-megabytes',
        ),
      );
    if (isTooBusy)
      exitImmediately(
        new SimulatorRefusal(
          `${culprit} has been computing for ${limits.busySeconds} s without a pause${location}`,
          'look there for an endless loop, or raise --option sim.busy-seconds',
        ),
      );
  };
  Reflect.set(globalThis, hook, interrupted);
  state[bytesMaxIndex] = megabytesMax * megabyte;
  const timer = setInterval(beat, 100).unref();
  return {
    [Symbol.dispose]() {
      clearInterval(timer);
      beat();
      state[bytesMaxIndex] = 0;
      Reflect.deleteProperty(globalThis, hook);
      beforeEachCallback(undefined);
    },
  };
}

/** The default limit: low enough to trigger before V8 or the kernel kills the process. */
function defaultMegabytes(): number {
  const hostBytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const bytes = Math.min(
    process.memoryUsage.rss() + 0.7 * getHeapStatistics().heap_size_limit,
    0.75 * hostBytes,
  );
  return Math.floor(bytes / megabyte);
}

/** Returns a function that restores the listeners. */
function removeSignalListeners(): () => void {
  const saved = signals.map((signal) => [signal, process.listeners(signal)] as const);
  for (const signal of signals) process.removeAllListeners(signal);
  return () => {
    for (const [signal, listeners] of saved) for (const each of listeners) process.on(signal, each);
  };
}
