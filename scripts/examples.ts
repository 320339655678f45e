/**
 * Runs what the examples show: each finding of `examples/NAME/findings.json` with its unsafe and
 * its safe setting, and prints what was expected and what was seen. Then the same for the services
 * of the gallery, with their bugs and their fixes.
 *
 *     npm run examples                     all whose servers are installed
 *     npm run examples -- mongodb kafka    these
 *     npm run examples -- --fast           those that CI runs, without the gallery
 *     npm run examples -- --write          also records versions and times for the track record
 *     npm run examples -- services         the gallery, or one of its folders: lost-update
 *     npm run examples -- services --runs 10 --fix-runs 5 --jobs 2      repeated, two at a time
 */
import { writeFileSync } from 'node:fs';
import { execa } from 'execa';
import { messageOf } from '../src/core/errors.ts';
import { readExamples, type ExampleFinding } from '../src/cli/init/examples.ts';
import { missingPrograms, programPath } from '../src/cli/init/programs.ts';
import { readGallery } from './examples/gallery.ts';
import { runGallery } from './examples/run-gallery.ts';
import { install, runPair, type Run } from './examples/run-pair.ts';
import { selection, type Selection } from './examples/selection.ts';

const examples = new URL('../examples/', import.meta.url);
const all = readExamples(examples);

const say = (line: string): void => void process.stderr.write(`${line}\n`);

function selected(): Selection {
  try {
    return selection(process.argv.slice(2), [...all.keys()], readGallery());
  } catch (error) {
    say(messageOf(error));
    process.exit(64);
  }
}

const { names, services, fast, write, ...repeats } = selected();
const rows: string[][] = [
  ['system', 'finding', 'setting', 'source', 'expected', 'seen', 'seconds'],
];
let isAsExpected = true;

for (const name of names) {
  const folder = new URL(`${name}/`, examples);
  const findings = all.get(name)!;
  const chosen = findings.filter(
    (finding) =>
      (!fast || finding.fast) && isInstalled(`${name}: ${finding.finding}`, finding.needs),
  );
  if (chosen.length === 0) continue;
  await install(folder);
  const measured = new Map<ExampleFinding, ExampleFinding>();
  for (const finding of chosen) {
    const version = await versionOf(programPath(finding.needs[0]!)!);
    const runs = await Array.fromAsync(runPair(folder, finding), (run) => {
      rows.push(rowOf(finding, version, run));
      return run;
    });
    if (runs.every(({ expected, seen }) => expected === seen))
      measured.set(finding, { ...finding, measured: { version, seconds: runs[0]!.seconds } });
    else isAsExpected = false;
  }
  if (write)
    await record(
      folder,
      findings.map((finding) => measured.get(finding) ?? finding),
    );
}

if (write) await execa('npm', ['run', '--silent', 'docs']);
if (rows.length > 1) process.stdout.write(aligned(rows));

const runnable = services.filter(({ name, needs }) => isInstalled(name, needs));
if (runnable.length > 0) {
  const gallery = await runGallery(runnable, repeats, say);
  process.stdout.write(`${rows.length > 1 ? '\n' : ''}${aligned(gallery.rows)}`);
  if (!gallery.passes) isAsExpected = false;
}
process.exitCode = isAsExpected ? 0 : 1;

function isInstalled(what: string, needs: readonly string[]): boolean {
  const missing = missingPrograms(needs);
  for (const program of missing) say(`${what}: left out, ${program} is not on PATH`);
  // CI installs the servers of all fast examples.
  if (missing.length > 0 && fast && process.env['DSP_TEST_NEEDS'] === 'required')
    isAsExpected = false;
  return missing.length === 0;
}

function rowOf(shown: ExampleFinding, version: string, run: Run): string[] {
  const { server, finding, source = 'planted' } = shown;
  const { setting, expected, seen, seconds, output } = run;
  say(
    `${server}, ${setting}: ${seen} after ${seconds} s${seen === expected ? '' : `, expected ${expected}:\n${output}`}`,
  );
  return [`${server} ${version}`, finding, setting, source, expected, seen, String(seconds)];
}

/** The first number with a dot of what `--version` prints, or `version` for ZooKeeper. */
async function versionOf(program: string): Promise<string> {
  // Other servers would take `-v` for verbose, and start.
  const questions = program.endsWith('/beanstalkd') ? ['-v'] : ['--version', 'version'];
  for (const question of questions) {
    const { all } = await execa(program, [question], { all: true, reject: false });
    const [version] = /\d+(\.\d+)+/.exec(all) ?? [];
    if (version !== undefined) return version;
  }
  return '';
}

async function record(folder: URL, findings: readonly ExampleFinding[]): Promise<void> {
  const file = new URL('findings.json', folder);
  writeFileSync(file, JSON.stringify(findings));
  await execa('npx', ['oxfmt', file.pathname]);
}

function aligned(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  return rows
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column]!))
        .join('  ')
        .trimEnd(),
    )
    .map((line) => `${line}\n`)
    .join('');
}
