/** Tests whether this host can skew the clock of a process, by running `date` two days ahead. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { messageOf } from '../../core/errors.ts';
import { startChild } from '../../core/host/processes.ts';
import { nodeIds } from '../../core/model/ids.ts';
import { hostDate } from '../../core/time.ts';
import { type ProcessClocks, processClocks } from './clocks.ts';

export interface NoClockSkew {
  readonly why: string;
  readonly remedy: string;
}

const simulatorHint = 'use --runtime sim for a Node.js service';
const node = nodeIds(1)[0]!;
const dayMs = 86_400_000;

/** Returns why clock skew does not work here, or undefined if it works. */
export async function noClockSkew(): Promise<NoClockSkew | undefined> {
  try {
    await using clocks = await processClocks([node]);
    await clocks.offset(node, 2 * dayMs);
    const [file, ...args] = [...clocks.launcher, 'date', '+%s'];
    const child = startChild(file, args, { stdio: ['ignore', 'pipe', 'ignore'] });
    try {
      await once(child, 'spawn');
      return await whyNotAhead(clocks, child);
    } finally {
      child.kill('SIGKILL');
    }
  } catch (error) {
    return { why: messageOf(error), remedy: (error as { hint?: string }).hint ?? simulatorHint };
  }
}

async function whyNotAhead(
  clocks: ProcessClocks,
  date: ChildProcess,
): Promise<NoClockSkew | undefined> {
  const printed = date.stdout!.toArray();
  clocks.started(node, date.pid!);
  await clocks.check();
  const aheadMs = Number((await printed).join('')) * 1000 - hostDate().getTime();
  clocks.lost.throwIfAborted();
  return aheadMs > dayMs
    ? undefined
    : { why: 'a process whose clock was skewed still read the true time', remedy: simulatorHint };
}
