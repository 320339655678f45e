/**
 * The clocks, timers and disk of a node: the host's own, or with the faults that nemeses inject.
 */
import { mkdirSync } from 'node:fs';
import type { Random } from '../../../src/core/random.ts';
import { nsPerMs, trueTimeNow, type WallTimeMs } from '../../../src/core/time.ts';
import type { Env, MonotonicTimeMs } from '../env.ts';
import { NodeClock } from '../node-clock.ts';
import { journalled } from './disk-journal.ts';
import { faultyFiles } from './faulty-files.ts';
import { hostFiles, oneAtATime, unorderedFiles } from './files.ts';
import { faultsIn, hostFolders } from './host-faults.ts';

export type NodeHost = Pick<Env, 'wallNow' | 'monotonicNow' | 'after' | 'files'>;

/** A host without faults: the machine's own clocks, timers and files. */
export function healthyHost(dataFolder: string): NodeHost {
  mkdirSync(dataFolder, { recursive: true });
  return {
    wallNow: () => Date.now() as WallTimeMs,
    monotonicNow: () => performance.now() as MonotonicTimeMs,
    after: afterTrueMs,
    files: hostFiles(dataFolder),
  };
}

/**
 * A host with the faults that the controller has written into `folder`; the machine itself has
 * none. Disposing of it closes the node's files.
 */
export function faultyHost(folder: string, random: Random): NodeHost & AsyncDisposable {
  const folders = hostFolders(folder);
  const faults = faultsIn(folders.faults);
  const clock = (): NodeClock => new NodeClock(faults().clock, trueNowMs);
  const opened = unorderedFiles(folders.files);
  const files = journalled(opened, folders, trueNowMs);
  return {
    wallNow: () => clock().wallNow(),
    monotonicNow: () => clock().monotonicNow(),
    after: (delayMs, callback) => afterTrueMs(clock().trueDurationMs(delayMs), callback),
    files: oneAtATime(faultyFiles(files, folders, faults, random)),
    [Symbol.asyncDispose]: () => opened[Symbol.asyncDispose](),
  };
}

/** True time in milliseconds, the same for all processes of the host. */
export const trueNowMs = (): number => trueTimeNow() / nsPerMs;

const afterTrueMs: Env['after'] = (delayMs, callback) => {
  const timer = setTimeout(callback, delayMs);
  return () => clearTimeout(timer);
};
