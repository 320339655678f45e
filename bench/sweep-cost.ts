/** Runs one sweep of etcd, and prints what it has cost and covered. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { VerdictFile } from '../src/store/verdict-file.ts';
import { builtDspIn } from './built-dsp.ts';
import { ProcessTreeMeter } from './process-tree.ts';

const columns = ['wall s', 'CPU s', 'etcd', 'dsp', 'control', 'disks', 'proxy', 'peak MB'] as const;
export type SweepCost = Readonly<Record<(typeof columns)[number], number>>;

const printRow = (name: string, ...cells: readonly string[]): void =>
  console.log(name.padEnd(18) + cells.map((cell) => cell.padStart(9)).join(''));

export const printHeading = (): void => printRow('', ...columns, 'passed', 'states', 'left');

/** `checkout` must be built. The command's output is saved beside the folder `out`. */
export async function measureSweep(
  name: string,
  { checkout, out }: Readonly<Record<'checkout' | 'out', string>>,
  args: readonly string[],
): Promise<SweepCost> {
  const beganMs = performance.now();
  const command = builtDspIn(checkout, ...args, '--out', out);
  const child = execa(process.execPath, command, { reject: false, all: true });
  using meter = new ProcessTreeMeter(child.pid!);
  const { exitCode, all } = await child;
  writeFileSync(`${out}.txt`, all);
  const cpuSeconds = meter.secondsAt(Infinity);
  const etcd = meter.secondsOf(/^\S*etcd /);
  const cost: SweepCost = {
    'wall s': (performance.now() - beganMs) / 1000,
    'CPU s': cpuSeconds,
    etcd,
    // What the samples miss of short-lived servers counts as dsp's.
    dsp: cpuSeconds - etcd,
    control: meter.secondsOf(/cli\/main\.js|worker-main/),
    disks: meter.secondsOf(/disk-main/),
    proxy: meter.secondsOf(/toxiproxy|relay/),
    'peak MB': meter.peakMegabytes,
  };
  printRow(name, ...columns.map((column) => cost[column].toFixed(0)), ...coverageOf(out));
  // A sweep that has stopped early would look fast.
  if (exitCode !== 0) throw new Error(`${name} exited with ${exitCode}:\n${all.slice(-3000)}`);
  return cost;
}

/** The steps that passed of those that ran, and the crash states that were tried and left. */
function coverageOf(out: string): string[] {
  const text = readFileSync(join(out, 'latest', 'verdict.json'), 'utf8');
  const { sweep = [], sweepPoints } = JSON.parse(text) as VerdictFile;
  const passed = sweep.filter(({ outcome }) => outcome === 'passed');
  const ran = sweep.filter(({ outcome }) => outcome !== 'not-tried');
  const { tried = 0, left = 0 } = sweepPoints?.states ?? {};
  return [`${passed.length}/${ran.length}`, String(tried), String(left)];
}
