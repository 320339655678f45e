/** Finds the bug of one pair, shrinks the run, and runs the written test on both programs. */
import {
  appendFileSync,
  cpSync,
  existsSync,
  readFileSync,
  realpathSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { compareWithFailure } from '../../src/campaign/shrink/causes/candidate-runner.ts';
import { type TargetFailure, targetFailureOf } from '../../src/campaign/shrink/same-failure.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import { failureRateText, readReproductions } from '../../src/store/reproduction.ts';
import { runFiles } from '../../src/store/run-folder.ts';
import {
  type Form,
  type Invocation,
  invocationOf,
  type Pair,
  parseCommand,
  repository,
  type Side,
  withFlags,
} from '../verdicts/pair.ts';
import { withoutDspSettings } from '../verdicts/run-trial.ts';
import type { Workspace } from '../verdicts/workspace.ts';
import { testForTwin } from './twin-test.ts';

interface ShrinkContext {
  readonly form: Form;
  readonly seed: string;
  readonly shrinkFlags: readonly string[];
  /** How often the test runs on each side. */
  readonly tests: Readonly<Record<Side, number>>;
  readonly workspace: Workspace;
  readonly folder: string;
  readonly signal: AbortSignal;
}

/**
 * `other`: it failed without the finding. `error`: it did not get to its assertion. Neither shows
 * the bug or the fix.
 */
type TestOutcome = 'passed' | 'failed' | 'other' | 'error';

interface ShrunkPair {
  readonly seconds: number;
  readonly folder: string;
  readonly reproduction?: string | undefined;
  /** Absent if no test was written. */
  readonly testLines?: number;
}

/** Grows with each stage. */
export interface PairShrink extends Record<Side, TestOutcome[]> {
  /** The folder of the first run, or null if that did not fail. */
  readonly original: string | null;
  shrunk?: ShrunkPair;
}

const vitest = join(repository, 'node_modules/vitest/vitest.mjs');
/** `dsp shrink` takes these from no recorded run. */
const trustedFlags = new Set(['--bin', '--config', '--image', '--scenario']);

/** Saves the result after each run, and makes only the runs that a saved result lacks. */
export async function shrinkPair(pair: Pair, context: ShrinkContext): Promise<PairShrink> {
  const path = join(context.folder, 'result.json');
  const result: PairShrink = existsSync(path)
    ? (JSON.parse(readFileSync(path, 'utf8')) as PairShrink)
    : { original: await findBug(pair, context), broken: [], twin: [] };
  const save = (): void => writeFileSync(path, JSON.stringify(result));
  save();
  if (result.original === null) return result;
  result.shrunk ??= await shrink(result.original, pair, context);
  save();
  if (result.shrunk.testLines === undefined) return result;
  const failure = targetFailureOf(readVerdict(result.original))!;
  for (const side of ['twin', 'broken'] as const) {
    installTest(result.shrunk.folder, side, pair, context);
    while (result[side].length < context.tests[side]) {
      result[side].push(await runTest(failure, side, pair, context));
      save();
    }
  }
  return result;
}

async function findBug(pair: Pair, context: ShrinkContext): Promise<string | null> {
  const { form, seed, workspace, folder } = context;
  const dsp = (invocation: Invocation) => runNode(workspace.launcher, invocation, pair, context);
  const { env, args } = invocationOf(pair, 'broken', form);
  for (const command of pair.prepare) await dsp(parseCommand(command));
  const found = await dsp({ env, args: withFlags(args, ['--seed', seed, '--out', folder]) });
  return found.exitCode === 1 ? realpathSync(join(folder, 'latest')) : null;
}

async function shrink(original: string, pair: Pair, context: ShrinkContext): Promise<ShrunkPair> {
  const { form, shrinkFlags, workspace, folder: out } = context;
  const { env, args } = invocationOf(pair, 'broken', form);
  const trusted = args.flatMap((arg, index) =>
    trustedFlags.has(arg) ? [arg, args[index + 1]!] : [],
  );
  const invocation = { env, args: ['shrink', original, '--out', out, ...trusted, ...shrinkFlags] };
  const { durationMs } = await runNode(workspace.launcher, invocation, pair, context);
  const folder = realpathSync(join(out, 'latest'));
  const test = join(folder, runFiles.test);
  const [measured] = readReproductions(folder);
  return {
    seconds: durationMs / 1000,
    folder,
    reproduction:
      measured && `${measured.steps.join(', ') || 'no fault'} ${failureRateText(measured)}`,
    ...(existsSync(test) && { testLines: readFileSync(test, 'utf8').trimEnd().split('\n').length }),
  };
}

function installTest(shrunk: string, side: Side, pair: Pair, { workspace }: ShrinkContext): void {
  const program = workspace.pathOf(pair, pair.program);
  const test = readFileSync(join(shrunk, runFiles.test), 'utf8');
  writeFileSync(join(program, runFiles.test), side === 'twin' ? testForTwin(test, pair) : test);
  const scenario = join(shrunk, runFiles.scenario);
  if (existsSync(scenario)) cpSync(scenario, join(program, runFiles.scenario));
}

async function runTest(
  failure: TargetFailure,
  side: Side,
  pair: Pair,
  context: ShrinkContext,
): Promise<TestOutcome> {
  const invocation = { ...invocationOf(pair, side, context.form), args: ['run', runFiles.test] };
  const { exitCode, all } = await runNode(vitest, invocation, pair, context);
  if (exitCode === 0) return 'passed';
  if (!all.includes('AssertionError')) return 'error';
  // `replayPlan` writes no folder, but its assertion prints the findings.
  const last = context.workspace.pathOf(pair, join(pair.program, 'results/latest'));
  const hasFinding = existsSync(last)
    ? ['same', 'similar'].includes(compareWithFailure(readVerdict(last), failure, false))
    : all.includes(`"type": "${failure.finding}"`);
  return hasFinding ? 'failed' : 'other';
}

async function runNode(
  program: string,
  { env, args }: Invocation,
  pair: Pair,
  { workspace, folder, signal }: ShrinkContext,
): Promise<{ exitCode?: number; all: string; durationMs: number }> {
  const words = args.map((arg) => arg.replace('{inputs}', () => folder));
  const result = await execa(process.execPath, [program, ...words], {
    cwd: workspace.pathOf(pair, pair.program),
    env: { ...withoutDspSettings(process.env), NO_COLOR: '1', FORCE_COLOR: undefined, ...env },
    extendEnv: false,
    stdin: 'ignore',
    all: true,
    reject: false,
    cancelSignal: signal,
    forceKillAfterDelay: 60_000,
  });
  appendFileSync(join(folder, 'output.txt'), `$ ${words.join(' ')}\n${result.all}\n\n`);
  signal.throwIfAborted();
  return result;
}
