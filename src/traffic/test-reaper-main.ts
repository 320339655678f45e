/**
 * Ends the process group of a test command, whose id it reads from its standard input, when that
 * input closes: because dsp is done with the command, or because dsp has died (ADR 3).
 */
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';

/** A test runner needs a moment to close its browsers, which are in other groups. */
const graceMs = 2000;
const pollMs = 20;

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {});

const group = Number(await text(process.stdin).catch(() => ''));

/** Returns whether the group still has a process. */
function signalGroup(signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(-group, signal);
  } catch {
    return false;
  }
}

if (group > 1 && signalGroup('SIGTERM')) {
  for (let waitedMs = 0; waitedMs < graceMs && signalGroup(0); waitedMs += pollMs)
    await wait(pollMs);
  signalGroup('SIGKILL');
}
