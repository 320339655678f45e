/** Ends the processes of a test command, so that none writes to a database during the trials. */
import { setTimeout as wait } from 'node:timers/promises';
import { groupState, signalNode } from '../supervisor/group.ts';
import { signalTagged } from '../supervisor/tags.ts';

/** A test runner needs a moment to close its browsers and to remove their profiles. */
const graceMs = 2000;
const pollMs = 20;

/** `tag` finds those that have left the process group. */
export async function endTests(group: number, tag: string): Promise<void> {
  await untilGone(signalTagged(tag, 'SIGTERM'));
  await untilGone([...signalNode(group, 'SIGKILL'), ...signalTagged(tag, 'SIGKILL')]);
}

async function untilGone(pids: readonly number[]): Promise<void> {
  const isRunning = (pid: number): boolean => groupState(pid) !== 'gone';
  for (let waitedMs = 0; waitedMs < graceMs && pids.some(isRunning); waitedMs += pollMs)
    await wait(pollMs);
}
