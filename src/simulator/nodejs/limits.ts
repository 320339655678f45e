/**
 * Ends dsp when a simulated program computes without end or takes all memory, and names its line.
 *
 * Such a program never returns to the event loop. So another thread watches, and interrupts this
 * one through the inspector. Its code is a string of plain JavaScript, as in `orphan-watch.ts`.
 */
import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { usageError } from '../../core/errors.ts';
import { exitImmediately } from '../../core/host/fatal.ts';
import { userPlace } from './stack-traces.ts';
import { currentProcess } from '../process/node-process.ts';

export interface Limits {
  /** The CPU time that one event may take. */
  readonly busySeconds: number;
  /** The resident memory of the whole process. Undefined for the default. */
  readonly megabytes: number | undefined;
}

const megabyte = 2 ** 20;
/** A busy program cannot handle signals. After this time they end the process, as by default. */
const deafSecondsMax = 2;
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** Most interrupts find the program's line. Others hit Node.js or dsp, at work for the program. */
const interruptsMax = 100;

const beats = 0;
const bytesMax = 1;
const state = new Float64Array(new SharedArrayBuffer(16));
const hook = Symbol.for('dsp.limits');
let watcher: Worker | undefined;

const watch = `
  const { workerData: state } = require('node:worker_threads');
  const { Session } = require('node:inspector');
  const seconds = ({ user, system }) => (user + system) / 1e6;
  let [seen, since] = [0, 0];
  setInterval(() => {
    const now = seconds(process.cpuUsage());
    if (state[${beats}] !== seen || state[${bytesMax}] === 0) [seen, since] = [state[${beats}], now];
    const bytes = state[${bytesMax}] === 0 ? 0 : process.memoryUsage.rss();
    if (now - since < 0.5 && bytes <= state[${bytesMax}]) return;
    const session = new Session();
    session.connectToMainThread();
    const expression = \`globalThis[Symbol.for('dsp.limits')]?.(\${now - since}, \${bytes})\`;
    session.post('Runtime.evaluate', { expression });
    session.disconnect();
  }, 50);
`;

/** Starts the count of busy seconds again. */
export const noteProgress = (): void => void (state[beats]! += 1);

/** Watches until it is disposed of. */
export function enforceLimits(limits: Limits): Disposable {
  watcher ??= new Worker(watch, { eval: true, workerData: state, execArgv: [] })
    // If Node.js has no inspector, the run continues without limits.
    .on('error', () => {});
  watcher.unref();
  const limit = limits.megabytes ?? usualMegabytes();
  let listenAgain: (() => void) | undefined;
  let interrupts = 0;
  const beat = (): void => {
    noteProgress();
    listenAgain?.();
    listenAgain = undefined;
  };
  const interrupted = (busySeconds: number, bytes: number): void => {
    const node = currentProcess()?.host;
    const place = userPlace();
    const isOver = busySeconds >= limits.busySeconds || bytes > limit * megabyte;
    if (node === undefined && place === '') return;
    if (busySeconds >= deafSecondsMax) listenAgain ??= stopListening();
    if (!isOver || (place === '' && ++interrupts < interruptsMax)) return;
    const who = node ?? 'the code of the clients';
    exitImmediately(
      bytes > limit * megabyte
        ? usageError(
            `--runtime sim: the run has taken ${limit} MB of memory; ${who} was running${place}`,
            'look there for memory that only grows, or raise --option sim.memory-megabytes',
          )
        : usageError(
            `--runtime sim: ${who} has computed for ${limits.busySeconds} s without a pause${place}`,
            'look there for an endless loop, or raise --option sim.busy-seconds',
          ),
    );
  };
  Reflect.set(globalThis, hook, interrupted);
  state[bytesMax] = limit * megabyte;
  const timer = setInterval(beat, 100).unref();
  return {
    [Symbol.dispose]() {
      clearInterval(timer);
      beat();
      state[bytesMax] = 0;
      Reflect.deleteProperty(globalThis, hook);
    },
  };
}

/** The default limit: low enough to trigger before V8 or the kernel kills the process. */
function usualMegabytes(): number {
  const host = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const bytes = Math.min(
    process.memoryUsage.rss() + 0.7 * getHeapStatistics().heap_size_limit,
    0.75 * host,
  );
  return Math.floor(bytes / megabyte);
}

/** Returns a function that restores the listeners. */
function stopListening(): () => void {
  const all = signals.map((signal) => [signal, process.listeners(signal)] as const);
  for (const signal of signals) process.removeAllListeners(signal);
  return () => {
    for (const [signal, listeners] of all) for (const each of listeners) process.on(signal, each);
  };
}
