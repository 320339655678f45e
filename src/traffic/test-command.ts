/** Runs a team's own tests against the recorder, and leaves none of their processes behind. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { extname } from 'node:path';
import type { Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { type DspError, environmentError, messageOf, usageError } from '../core/errors.ts';
import { commandLine } from '../core/text/shell-quoting.ts';
import { shortened } from '../core/text/visible-text.ts';
import type { TrafficRecorder } from './recorder.ts';
import { describeSkipped } from './skipping.ts';

export interface TestCommandOptions {
  readonly recorder: TrafficRecorder;
  /** Added to dsp's own variables. */
  readonly environment?: Readonly<Record<string, string>>;
  readonly folder: string;
  readonly signal: AbortSignal;
  readonly onOutput?: (line: string) => void;
  /** Where the caller keeps the output, for the hint of a failure. */
  readonly outputFile?: string;
}

/** Cypress and Playwright read the last two without any configuration. */
const urlVariables = ['BASE_URL', 'CYPRESS_BASE_URL', 'PLAYWRIGHT_TEST_BASE_URL'];
const hintLinesMax = 6;
const lineLengthMax = 2 ** 16;
/** A daemon that has left the process group may keep the output open. */
const outputWaitMs = 500;

/**
 * Resolves when the command has succeeded and all its requests are recorded. Rejects with a usage
 * error if it fails or sends nothing, with the error of the recorder, or with the signal's reason.
 */
export async function runTestCommand(
  command: readonly string[],
  options: TestCommandOptions,
): Promise<void> {
  const { recorder, signal, onOutput } = options;
  signal.throwIfAborted();
  if (!command[0]) throw usageError('the test command is empty');
  const lastLines: string[] = [];
  const failure = await runInGroup(command, options, (line) => {
    onOutput?.(line);
    const plain = stripVTControlCharacters(line).trimEnd();
    if (plain !== '') lastLines.push(shortened(plain, 160));
    if (lastLines.length > hintLinesMax) lastLines.shift();
  });
  await recorder.drained();
  signal.throwIfAborted();
  recorder.failed.throwIfAborted();
  const name = shortened(commandLine(command), 80);
  const hasSent = recorder.requestCount > 0 || recorder.skipped.length > 0;
  if (failure !== undefined)
    throw usageError(
      `the test command ${name} ${failure}${hasSent ? '' : ' before it sent a request to BASE_URL'}`,
      lastLines.length > 0 ? outputHintOf(lastLines, options.outputFile) : undefined,
    );
  if (!hasSent) throw noHttpError(name);
  if (recorder.requestCount === 0)
    throw usageError(
      `the test command ${name} sent no request that can be replayed`,
      `it sent only ${describeSkipped(recorder.skipped)}`,
    );
}

const outputHintOf = (lastLines: readonly string[], file: string | undefined): string =>
  file === undefined
    ? `its output ends with: ${lastLines.join(' ⏎ ')}`
    : `its output is in the run's ${file}, and ends with: ${lastLines.at(-1)}`;

const noHttpError = (name: string): DspError =>
  usageError(
    `the test command ${name} sent no HTTP request to BASE_URL`,
    'tests that call the application in process (supertest, the test clients of Django and Rails, httptest, MockMvc) send none: point them at BASE_URL, or click through dsp record. For tests with a fixed address, give its port with --port',
  );

/** Resolves to how the command failed, or to undefined, when its process group has ended. */
async function runInGroup(
  [program, ...args]: readonly string[],
  options: TestCommandOptions,
  onLine: (line: string) => void,
): Promise<string | undefined> {
  await using reaper = await startTestReaper();
  const stop = AbortSignal.any([options.signal, options.recorder.failed]);
  let child: ChildProcess;
  try {
    child = spawn(program!, args, {
      cwd: options.folder,
      env: variablesOf(options),
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    if (child.pid !== undefined) reaper.watch(child.pid);
    await once(child, 'spawn');
  } catch (cause) {
    throw notStartedError(program!, cause);
  }
  const outputs = [child.stdout!, child.stderr!];
  const outputRead = Promise.all(outputs.map((output) => readLines(output, onLine)));
  await once(child, 'exit', { signal: stop }).catch(() => {});
  await reaper[Symbol.asyncDispose]();
  await Promise.race([outputRead, wait(outputWaitMs, undefined, { ref: false })]);
  for (const output of outputs) output.destroy();
  if (child.exitCode === 0) return undefined;
  return child.exitCode === null
    ? `was ended by ${child.signalCode}`
    : `failed with exit status ${child.exitCode}`;
}

function variablesOf({ recorder, environment }: TestCommandOptions): NodeJS.ProcessEnv {
  const variables = { ...process.env, ...environment };
  for (const name of urlVariables) variables[name] = recorder.url;
  // A company's proxy cannot reach this machine's loopback.
  const exempt = variables['no_proxy'] || variables['NO_PROXY'];
  const direct = exempt === '*' ? exempt : [exempt, '127.0.0.1,localhost'].filter(Boolean).join();
  return { ...variables, no_proxy: direct, NO_PROXY: direct };
}

function notStartedError(program: string, cause: unknown): DspError {
  const { code } = cause as NodeJS.ErrnoException;
  if (code === 'EACCES')
    return usageError(`the test command ${program} is not executable`, undefined, cause);
  if (code !== 'ENOENT')
    return usageError(`the test command ${program} cannot be started: ${messageOf(cause)}`);
  const needsShell = /[\s=]/.test(program);
  return usageError(
    `the test command ${program} was not found`,
    needsShell ? "dsp runs it without a shell; for one, write sh -c 'COMMAND'" : undefined,
    cause,
  );
}

/** Disposal ends the watched group, and waits for that. */
async function startTestReaper(): Promise<AsyncDisposable & { watch(group: number): void }> {
  const main = new URL(`./test-reaper-main${extname(import.meta.url)}`, import.meta.url);
  const reaper = spawn(process.execPath, [fileURLToPath(main)], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  await once(reaper, 'spawn').catch((cause: unknown) => {
    throw environmentError('the reaper of the test command could not be started', undefined, cause);
  });
  const exited = once(reaper, 'exit');
  reaper.stdin.on('error', () => {});
  return {
    watch: (group) => void reaper.stdin.write(String(group)),
    async [Symbol.asyncDispose]() {
      reaper.stdin.end();
      await exited;
    },
  };
}

/** Unlike `readline`, it bounds a line that never ends, such as a progress bar. */
function readLines(output: Readable, onLine: (line: string) => void): Promise<void> {
  let rest = '';
  output.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = (rest + chunk).split(/\r?\n/);
    rest = lines.at(-1)!.length > lineLengthMax ? '' : lines.pop()!;
    for (const line of lines) onLine(line);
  });
  return new Promise((resolve) => {
    output.on('close', () => {
      if (rest !== '') onLine(rest);
      resolve();
    });
  });
}
