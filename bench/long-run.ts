/**
 * Judges and reports an hour at full rate: `npm run bench:long-run -- [OPERATIONS]`, by default 25
 * million.
 *
 * Writes the folder of such a run (about 20 GB), then runs `dsp check` and makes the report. Prints
 * the wall and processor time of each command, and the peak memory of each process.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { configSchema } from '../src/config/schema.ts';
import { settingsFromConfig } from '../src/config/settings.ts';
import { builtIn } from '../src/run/plan/definitions.ts';
import { makePlan } from '../src/run/plan/plan.ts';
import { builtDsp } from './built-dsp.ts';
import { writeLongRun } from './write-long-run.ts';

const operations = Number(process.argv[2] ?? 25_000_000);

const parent = mkdtempSync(join(tmpdir(), 'dsp-long-'));
try {
  const settings = settingsFromConfig(configSchema.parse({ seed: '1', timeLimit: 3600 }));
  const folder = join(parent, 'run');
  writeLongRun(folder, makePlan(settings, builtIn), operations);
  await measure('dsp check', builtDsp('check', folder));
  await measure('dsp report', builtDsp('report', folder));
} finally {
  rmSync(parent, { recursive: true });
}

/** Measures the started process and its judging process. */
async function measure(name: string, args: readonly string[]): Promise<void> {
  const beganMs = performance.now();
  const beganCpuSeconds = cpuSecondsOfChildren();
  const started = spawn(process.execPath, args, { stdio: ['ignore', 'inherit', 'inherit'] });
  const most: number[] = [];
  const look = () =>
    [started.pid!, ...childrenOf(started.pid!)].forEach((pid, at) => {
      most[at] = Math.max(most[at] ?? 0, megabytesOf(pid));
    });
  const timer = setInterval(look, 200);
  await once(started, 'close');
  clearInterval(timer);
  const seconds = Math.round((performance.now() - beganMs) / 1000);
  const memory = most.map((megabytes) => {
    const perOperation = Math.round((megabytes * 2 ** 20) / operations);
    return `${megabytes} MB (${perOperation} bytes an operation)`;
  });
  const cpuSeconds = (cpuSecondsOfChildren() - beganCpuSeconds).toFixed(1);
  console.log(
    `${name}: ${seconds} s, ${cpuSeconds} CPU s; memory of each process: ${memory.join(', ')}`,
  );
}

/** Of all descendants that have ended: fields 16 and 17 in proc(5), in hundredths of a second. */
function cpuSecondsOfChildren(): number {
  const fields = text('/proc/self/stat').split(') ').at(-1)!.split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

function childrenOf(pid: number): number[] {
  const children = text(`/proc/${pid}/task/${pid}/children`);
  return children.split(' ').filter(Boolean).map(Number);
}

function megabytesOf(pid: number): number {
  return Math.round(Number(/VmHWM:\s+(\d+)/.exec(text(`/proc/${pid}/status`))?.[1] ?? 0) / 1024);
}

/** Returns an empty string if the process has ended. */
function text(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
