/**
 * CPU seconds from the start of a process to the verdict on a key-value log of a million
 * operations: `npm run bench:whole-process -- [OPERATIONS]`.
 *
 * Compares Porcupine with a hand-written reader, a short program that uses the package, and `dsp
 * check`: the best of three runs, with peak memory. Then the same for the etcd logs that come with
 * Porcupine, without and with counterexamples.
 */
import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { builtDsp } from './built-dsp.ts';
import { hasIt, openPorcupine } from './porcupine.ts';
import { simulatedHistory, type SimulatedHistory } from './simulated-history.ts';

const operations = Number(process.argv[2] ?? 1_000_000);
const root = fileURLToPath(new URL('..', import.meta.url));

const program = `
  import { checkHistory, linearizable, readHistoryFile } from 'dsp-harness';
  const history = readHistoryFile(process.argv[1], 'porcupine-kv');
  const { verdict } = await checkHistory(linearizable('kv'), history);
  console.log(verdict.verdict, process.resourceUsage().maxRSS);
`;
const logsProgram = (counterexamples: boolean) => `
  import { readdirSync } from 'node:fs';
  import { checkHistory, linearizable, readHistoryFile } from 'dsp-harness';
  const checker = linearizable('cas-register', { counterexamples: ${counterexamples} });
  let invalid = 0;
  // Log 095 is empty.
  for (const name of readdirSync(process.argv[1])) {
    if (!name.endsWith('.log') || name.includes('095')) continue;
    const history = readHistoryFile(process.argv[1] + '/' + name, 'jepsen-log');
    if ((await checkHistory(checker, history)).verdict.verdict === 'invalid') invalid++;
  }
  console.log(invalid, process.resourceUsage().maxRSS);
`;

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

/** The last line of the shell's `times` has the user and system time of all its descendants. */
const childSeconds = (output: string): number =>
  [...output.matchAll(/(\d+)m([\d.]+)s/g)]
    .slice(-2)
    .reduce((sum, [, minutes, seconds]) => sum + Number(minutes) * 60 + Number(seconds), 0);

/** The command must print a verdict, and may print its peak memory in kilobytes. */
function measure(file: string, ...args: string[]) {
  const runs = [1, 2, 3].map(() => {
    const output = execFileSync('sh', ['-c', '"$@" && times', 'sh', file, ...args], {
      encoding: 'utf8',
      cwd: root,
    });
    const [, verdict, kilobytes] = /^(\w+)(?:: | (\d+)$)/m.exec(output) ?? [];
    return {
      verdict: verdict ?? output,
      seconds: childSeconds(output),
      megabytes: Number(kilobytes) / 1024,
    };
  });
  const seconds = Math.min(...runs.map((run) => run.seconds));
  return { ...runs[0]!, seconds };
}

type Measured = ReturnType<typeof measure>;

const measureModule = (text: string, path: string): Measured =>
  measure(process.execPath, '--input-type=module', '--eval', text, path);

function show(name: string, { verdict, seconds, megabytes }: Measured, theirs?: Measured): void {
  const ratio = theirs === undefined ? '' : `${(theirs.seconds / seconds).toFixed(1)}×`;
  const memory = Number.isNaN(megabytes) ? '' : `${megabytes.toFixed(0)} MB`;
  console.log(
    `  ${name.padEnd(20)}${verdict.padEnd(8)}${seconds.toFixed(2).padStart(6)} s${memory.padStart(10)}${ratio.padStart(8)}`,
  );
}

const logs: readonly [string, Partial<SimulatedHistory>][] = [
  ['10,000 keys, 5 values', { values: 5, operationsPerKey: 100, keysAtATime: 10_000 }],
  ['100 keys, unique values', { operationsPerKey: 10_000, keysAtATime: 100, clients: 100 }],
];

const rival = await openPorcupine();
await using porcupine = hasIt(rival) ? rival : undefined;
const folder = mkdtempSync(join(tmpdir(), 'dsp-bench-'));
try {
  if (!hasIt(rival)) console.warn(`!!! ${rival.missing}; only our own times are measured`);
  for (const [name, options] of logs) {
    const path = join(folder, 'log.txt');
    writeLog(path, { ...options, operations, compareAndSets: 0 });
    console.log(name);
    const theirs = porcupine && measure(porcupine.program, path);
    if (theirs !== undefined) show('Porcupine', theirs);
    show('dsp, as a library', measureModule(program, path), theirs);
    show(
      'dsp check',
      measure(process.execPath, ...builtDsp('check', path, '--model', 'kv')),
      theirs,
    );
  }
  if (porcupine !== undefined) {
    const logsFolder = join(porcupine.moduleFolder, 'test_data', 'jepsen');
    console.log('102 etcd logs, how many are violations');
    const theirs = measure(porcupine.program, logsFolder);
    show('Porcupine', theirs);
    show('dsp, verdicts', measureModule(logsProgram(false), logsFolder), theirs);
    show('dsp, with examples', measureModule(logsProgram(true), logsFolder), theirs);
  }
} finally {
  rmSync(folder, { recursive: true });
}
