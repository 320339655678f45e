/**
 * Installs the real applications of `examples/applications` and runs their cases. Fails if an
 * expected finding is missing, or if a fixed release shows it.
 *
 *     npm run applications                    all whose programs are installed
 *     npm run applications -- gitea kinto     these
 *     npm run applications -- --write         also records each case's time in its application.json
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { missingPrograms } from '../src/cli/init/programs.ts';
import { exitStatus, messageOf } from '../src/core/errors.ts';
import { expectationsOf, mismatchOf } from './applications/expectation.ts';
import { checkout, install, installsFolder } from './applications/install.ts';
import {
  manifestFile,
  readApplications,
  type Application,
  type Case,
} from './applications/manifest.ts';

interface Run {
  readonly exitCode?: number;
  readonly all: string;
  readonly durationMs: number;
}

const say = (line: string): void => void process.stdout.write(`${line}\n`);

const write = process.argv.includes('--write');
const names = process.argv.slice(2).filter((argument) => argument !== '--write');
const runs = new Map<string, Run>();
const counts = { passed: 0, failed: 0, skipped: 0 };

for (const application of selected()) {
  const missing = missingPrograms(application.needs);
  if (missing.length > 0) {
    say(`${application.name}: needs ${missing.join(', ')}`);
    counts[names.length > 0 ? 'failed' : 'skipped'] += application.cases.length;
    continue;
  }
  const measured: Case[] = [];
  for (const testCase of application.cases) {
    try {
      measured.push({ ...testCase, seconds: await runCase(application, testCase) });
      counts.passed++;
    } catch (error) {
      say(`  FAILED: ${messageOf(error)}`);
      measured.push(testCase);
      counts.failed++;
    }
  }
  if (write) await record({ ...application, cases: measured });
}

say(`cases: ${counts.passed} as expected, ${counts.failed} failed, ${counts.skipped} skipped`);
say(`installs and reports are in ${installsFolder}`);
process.exitCode = counts.failed === 0 && counts.passed > 0 ? 0 : 1;

function selected(): readonly Application[] {
  const all = readApplications();
  const known = all.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    process.stderr.write(`unknown argument ${unknown}; expected --write, ${known.join(', ')}\n`);
    process.exit(exitStatus.usage);
  }
  return all.filter(({ name }) => names.length === 0 || names.includes(name));
}

/** Returns the seconds that dsp took on the tested release. Throws if a run is not as expected. */
async function runCase(application: Application, testCase: Case): Promise<number> {
  const seconds: number[] = [];
  for (const expectation of expectationsOf(testCase)) {
    say(`${application.name} ${expectation.version}: dsp ${testCase.arguments}`);
    const folder = await install(application, expectation.version, installsFolder);
    const { exitCode, all, durationMs } = await runDsp(folder, testCase.arguments);
    const mismatch = mismatchOf(expectation, exitCode, all);
    if (mismatch !== undefined) throw new Error(`${mismatch}\n${all}`);
    seconds.push(Math.round(durationMs / 1000));
    say(`  ${seconds.at(-1)} s: ${expectation.present ?? 'valid'}`);
  }
  return seconds[0]!;
}

/** Cases with the same release and arguments share one run, which may show several defects. */
async function runDsp(cwd: string, command: string): Promise<Run> {
  const key = `${cwd} ${command}`;
  const run =
    runs.get(key) ??
    (await execa(
      process.execPath,
      [join(checkout, 'bin/dsp.js'), ...command.split(' '), '--quiet'],
      { cwd, reject: false, all: true, stdin: 'ignore', env: { CI: 'true', NO_COLOR: '1' } },
    ));
  runs.set(key, run);
  return run;
}

async function record(application: Application): Promise<void> {
  const { name: _, folder, ...manifest } = application;
  const file = join(folder, manifestFile);
  writeFileSync(file, JSON.stringify(manifest));
  await execa('oxfmt', [file], { cwd: checkout, preferLocal: true });
}
