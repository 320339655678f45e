/**
 * Identifies the controller (the dsp process of a run) by a one-line name, and decides whether a
 * named controller is still alive. Everything that a run could leave behind is marked with that
 * name. A controller counts as ended only with proof, because everything it has marked is then
 * removed (docs/adr/0003-reaper.md).
 */
import { randomBytes } from 'node:crypto';
import { probe } from '../supervisor/process-table.ts';
import { hostPidNamespace, isOnLocalDisk, type Kernel, thisKernel } from './kernel.ts';
import { holdLock, lockStateOf } from './lock.ts';

export type ControllerState = 'running' | 'ended' | 'unknown';

/** Returns this process's name for marking things, and takes the lock that shows it is alive. */
export function thisController(): string {
  holdLock(ownName());
  return ownName();
}

export const isThisController = (controller: string): boolean => controller === ownName();

/**
 * Decides from the controller's lock, then from its boot, and last from its pid. `foundAt` is a
 * path that the controller has written. A name from another boot proves an end only if that path is
 * on a local disk, which no other running kernel can have written.
 */
export function controllerState(controller: string, foundAt: string): ControllerState {
  const theirs = kernelOf(controller);
  if (theirs === undefined) return 'unknown';
  if (isThisController(controller)) return 'running';
  const ours = thisKernel();
  const lock = lockStateOf(controller);
  if (lock === 'held') return 'running';
  // A free lock proves an end only under the same kernel: on a network file system, a lock that
  // another kernel holds looks free. So the boots are compared first.
  if (theirs.boot === '' || ours.boot === '') return 'unknown';
  if (theirs.boot !== ours.boot) {
    const isEarlierBoot = theirs.machine === ours.machine && isOnLocalDisk(foundAt);
    return isEarlierBoot ? 'ended' : 'unknown';
  }
  if (lock === 'free') return 'ended';
  // The lock was deleted, or is in another temporary folder, so check the pid. That works only in
  // the same pid namespace. The number of a namespace is reused only after all its processes have
  // ended, so a missing pid is proof in that case too.
  if (theirs.pidNamespace !== ours.pidNamespace) return 'unknown';
  return probe(Number.parseInt(controller, 10)) === 'ESRCH' ? 'ended' : 'running';
}

export const hasControllerEnded = (controller: string, foundAt: string): boolean =>
  controllerState(controller, foundAt) === 'ended';

/** Whether the pids that the controller has recorded mean the same processes here. */
export function sharesPids(controller: string): boolean {
  const theirs = kernelOf(controller);
  const ours = thisKernel();
  return theirs?.boot === ours.boot && theirs.pidNamespace === ours.pidNamespace;
}

/** Whether this process is in a container, and the controller ran on its host. */
export const isOutsideThisContainer = (controller: string): boolean =>
  kernelOf(controller)?.pidNamespace === hostPidNamespace &&
  thisKernel().pidNamespace !== hostPidNamespace;

const random = randomBytes(4).toString('hex');

function ownName(): string {
  const { machine, boot, pidNamespace } = thisKernel();
  return [process.pid, random, machine, boot, pidNamespace].join(':');
}

/** Parses the name that `ownName` builds. Undefined for any other string. */
function kernelOf(controller: string): Kernel | undefined {
  const match = /^[1-9]\d*:\w+:(\w+):(\w*):(\d*)$/.exec(controller);
  return match ? { machine: match[1]!, boot: match[2]!, pidNamespace: match[3]! } : undefined;
}
