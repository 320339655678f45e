/** Finds out by trying it whether the clocks of this host's processes can be changed. */
import { spawn } from 'node:child_process';
import { correctClock } from '../../../nodes/sdk/node-clock.ts';
import { messageOf } from '../../core/errors.ts';
import { hostClock, nsPerMs, sleep } from '../../core/time.ts';
import { type Patched, patchClocks, places } from './patch.ts';
import { readOnlyCode, readOnlyHint } from './refuse.ts';
import { encodeSettings } from './settings.ts';

const triesMax = 100;
const pauseMs = 5;

export interface NoClockSkew {
  readonly why: string;
  readonly remedy: string;
}

/** Undefined if they can. */
export async function noClockSkew(): Promise<NoClockSkew | undefined> {
  try {
    places();
  } catch (error) {
    return { why: messageOf(error), remedy: 'use --runtime sim for a Node.js service' };
  }
  const patched = await patchChild();
  if (patched === 'done') return undefined;
  if (patched === 'read-only') return { why: readOnlyCode, remedy: readOnlyHint };
  return {
    why: "the memory of this host's processes cannot be changed",
    remedy: 'run dsp as root',
  };
}

async function patchChild(): Promise<Patched> {
  const settings = encodeSettings(correctClock(0), 0);
  const child = spawn('sleep', ['10'], { stdio: 'ignore' });
  child.on('error', () => {});
  try {
    let patched: Patched = 'gone';
    for (let tries = 0; tries < triesMax && (patched === 'gone' || patched === 'busy'); tries++) {
      await sleep(hostClock, pauseMs * nsPerMs);
      patched = child.pid === undefined ? 'gone' : patchClocks(child.pid, settings);
    }
    return patched;
  } finally {
    child.kill('SIGKILL');
  }
}
