/**
 * CPU seconds of whole processes of the packed package, beside a peer:
 * `npm run bench:whole-process -- [OPERATIONS] [ROUNDS]`, by default a million and 5. `--only PART`
 * measures one of these parts:
 *
 * - `start`: the start of dsp, beside a bare Node.
 * - `large`: two key-value logs, beside Porcupine with a reader that was written for them.
 * - `etcd`: the etcd logs that come with Porcupine: their verdicts, and dsp's counterexamples
 *   beside Porcupine's visualizations.
 */
import {
  closeSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { installPacked } from './packed.ts';
import { hasIt, openPorcupine, type Porcupine } from './porcupine.ts';
import { compare, type Contender } from './side-by-side.ts';
import { simulatedHistory, type SimulatedHistory } from './simulated-history.ts';

const parts = ['start', 'large', 'etcd'];
const { values: flags, positionals } = parseArgs({
  options: { only: { type: 'string' } },
  allowPositionals: true,
});
const chosen = parts.filter((part) => part === (flags.only ?? part));
if (chosen.length === 0) throw new Error(`--only takes one of ${parts.join(', ')}`);
const [operations = 1_000_000, rounds = 5] = positionals.map(Number);
const project = mkdtempSync(join(tmpdir(), 'dsp-bench-'));

const firstWord = (stdout: string): string => /^[\w-]*/.exec(stdout)![0];

const contender = (name: string, ...command: string[]): Contender => ({
  name,
  command,
  verdictOf: firstWord,
});

/** A program that uses the package, and prints how many of its files are not linearizable. */
function library(name: string, checker: string, ...files: string[]): Contender {
  const program = `
    import { checkHistory, linearizable, readHistoryFile } from 'dsp-harness';
    const checker = ${checker};
    let invalid = 0;
    for (const file of process.argv.slice(1))
      if ((await checkHistory(checker, readHistoryFile(file))).verdict.verdict !== 'valid') invalid++;
    console.log(invalid);
  `;
  return contender(name, process.execPath, '--input-type=module', '--eval', program, ...files);
}

function writeLog(path: string, options: Partial<SimulatedHistory>): void {
  const file = openSync(path, 'w');
  const names: Readonly<Record<string, string>> = { read: ':get', write: ':put' };
  let waiting = '';
  for (const { process: client, type, f, key, value } of simulatedHistory(options).entries) {
    const text = value === null ? 'nil' : `"${JSON.stringify(value)}"`;
    waiting += `{:process ${client}, :type :${type}, :f ${names[f]}, :key "${key ?? 0}", :value ${text}}\n`;
    if (waiting.length < 2 ** 20) continue;
    writeSync(file, waiting);
    waiting = '';
  }
  writeSync(file, waiting);
  closeSync(file);
}

function compareStarts(dsp: readonly string[]): void {
  const tiny = join(project, 'tiny.txt');
  writeLog(tiny, { operations: 20, values: 5, compareAndSets: 0 });
  writeFileSync(join(project, 'empty.js'), '');
  const contenders = [
    contender('node empty.js', process.execPath, 'empty.js'),
    contender('dsp --version', ...dsp, '--version'),
    contender('dsp check, 20 operations', ...dsp, 'check', tiny, '--model', 'kv'),
  ];
  // Short processes vary more.
  compare('the start', contenders, 8 * rounds, project);
}

const largeLogs: readonly [string, Partial<SimulatedHistory>][] = [
  ['10,000 keys, 5 values', { values: 5, operationsPerKey: 100, keysAtATime: 10_000 }],
  ['100 keys, unique values', { operationsPerKey: 10_000, keysAtATime: 100, clients: 100 }],
];

function compareLargeLogs(dsp: readonly string[], porcupine: Porcupine | undefined): void {
  const path = join(project, 'log.txt');
  for (const [title, options] of largeLogs) {
    writeLog(path, { ...options, operations, compareAndSets: 0 });
    const contenders = [
      ...(porcupine === undefined ? [] : [contender('Porcupine', porcupine.program, path)]),
      contender('dsp check', ...dsp, 'check', path, '--model', 'kv'),
      library('dsp as a library', `linearizable('kv')`, path),
    ];
    compare(`${operations} operations on ${title}`, contenders, rounds, project);
  }
}

function compareEtcdLogs(dsp: readonly string[], { program, moduleFolder }: Porcupine): void {
  const folder = join(moduleFolder, 'test_data', 'jepsen');
  // One of them is empty.
  const logs = globSync(join(folder, '*.log')).filter((log) => statSync(log).size > 0);
  const pages = join(project, 'pages');
  mkdirSync(pages);
  const verdicts = [
    contender('Porcupine', program, folder),
    library(
      'dsp as a library',
      `linearizable('cas-register', { counterexamples: false })`,
      ...logs,
    ),
  ];
  compare(`${logs.length} etcd logs, how many are violations`, verdicts, rounds, project);
  const explained = [
    contender('Porcupine with visualizations', program, folder, pages),
    {
      ...contender('dsp check', ...dsp, 'check', ...logs, '--model', 'cas-register'),
      verdictOf: (stdout: string) => String(stdout.match(/^invalid/gm)?.length),
    },
    {
      ...contender(
        'dsp check --json',
        ...dsp,
        'check',
        ...logs,
        '--model',
        'cas-register',
        '--json',
      ),
      verdictOf: (stdout: string) => String(stdout.match(/"verdict": "invalid"/g)?.length),
    },
    library('dsp as a library', `linearizable('cas-register')`, ...logs),
  ];
  compare('the same with counterexamples', explained, rounds, project);
}

try {
  const rival = await openPorcupine();
  await using porcupine = hasIt(rival) ? rival : undefined;
  if (!hasIt(rival)) console.warn(`!!! ${rival.missing}; only our own times are measured`);
  const dsp = [process.execPath, await installPacked(project)];
  if (chosen.includes('start')) compareStarts(dsp);
  if (chosen.includes('large')) compareLargeLogs(dsp, porcupine);
  if (chosen.includes('etcd') && porcupine !== undefined) compareEtcdLogs(dsp, porcupine);
} finally {
  rmSync(project, { recursive: true });
}
