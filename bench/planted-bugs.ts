/**
 * Counts the planted bugs that a simulated sweep finds, and the correct twins that pass it:
 * `npm run bench:planted-bugs -- [--seed 1] [--only bugs|twins] [PREFIX…]`.
 *
 * A twin is a bug's system, workload and options without the bug, so many bugs share one.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { patterns } from '../nodes/patterns/registry.ts';
import { triggerSettings } from '../src/run/plan/bug-settings.ts';
import { builtDsp } from './built-dsp.ts';
import { measureProcess } from './side-by-side.ts';

const { values, positionals: prefixes } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' }, only: { type: 'string' } },
});
const sweep = `test --runtime sim --nemesis sweep --seed ${values.seed} --no-shrink --quiet`;

const bugs = Object.entries(patterns)
  .flatMap(([name, pattern]) => Object.keys(pattern.bugs).map((bug) => `${name}/${bug}`))
  .filter((id) => prefixes.length === 0 || prefixes.some((prefix) => id.startsWith(prefix)));

function twinFlagsOf(bug: string): string {
  const { system, workload, option } = triggerSettings([bug], 'sim')!;
  // Options such as `kill.target` belong to a nemesis, and a sweep chooses its own faults.
  const options = Object.entries(option)
    .filter(([name]) => !name.includes('.'))
    .map(([name, value]) => `--option ${name}=${value}`);
  return [`--system ${system} --workload ${workload}`, ...options].join(' ');
}

/** Prints a line for each sweep and a total. Returns whether all had the expected verdict. */
function sweepEach(title: string, cases: readonly string[], expected: string): boolean {
  let count = 0;
  let totalSeconds = 0;
  for (const flags of cases) {
    const folder = mkdtempSync(join(tmpdir(), 'dsp-bench-'));
    const command = [process.execPath, ...builtDsp(...`${sweep} ${flags}`.split(' '))];
    const { stdout, seconds } = measureProcess(command, folder);
    rmSync(folder, { recursive: true });
    const headline = stdout.split('\n')[0] || 'no verdict';
    const isExpected = headline.startsWith(expected);
    if (isExpected) count += 1;
    totalSeconds += seconds;
    console.log(`${isExpected ? '✓' : '✗'} ${seconds.toFixed(1)} s  ${flags}  ${headline}`);
  }
  console.log(
    `${count} of ${cases.length} ${title} are ${expected}, in ${totalSeconds.toFixed(0)} CPU seconds`,
  );
  return count === cases.length;
}

const bugFlags = bugs.map((bug) => `--bug ${bug}`);
const twinFlags = [...new Set(bugs.map(twinFlagsOf))];
if (values.only !== 'twins') sweepEach('bugs', bugFlags, 'invalid');
if (values.only !== 'bugs' && !sweepEach('twins', twinFlags, 'valid')) process.exitCode = 1;
