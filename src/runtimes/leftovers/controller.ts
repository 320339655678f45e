/**
 * Identifies the process that controls a run, as one line of text. Everything that a run could
 * leave behind is marked with it, to show whether the run is still going.
 */
import { statSync } from 'node:fs';
import { hostname } from 'node:os';
import { startOf } from '../supervisor/group.ts';

/** `pid:start@host:namespace` of this process. */
export const thisController = (): string => nameOf(process.pid);

/**
 * Whether that controller has ended. False for one on another host or in another pid namespace,
 * where this cannot be known.
 */
export const isGone = (controller: string): boolean =>
  controller.endsWith(here()) && controller !== nameOf(Number.parseInt(controller, 10));

/** The start time distinguishes a process from a later one with the same pid. */
const nameOf = (pid: number): string => `${pid}:${startOf(pid) ?? ''}${here()}`;

/** Containers may share a host's name and its temporary files, but not its pids. */
const here = (): string => `@${hostname()}:${pidNamespace?.ino ?? ''}`;

const pidNamespace = statSync('/proc/self/ns/pid', { throwIfNoEntry: false });
