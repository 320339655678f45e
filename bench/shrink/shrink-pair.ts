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

/** `error`: it did not get to its assertion, so it shows neither the bug nor the fix. */
type TestOutcome = 'passed' | 'failed' | 'error';

export interface PairShrink extends Partial<Record<Side, readonly TestOutcome[]>> {
  /** Absent if the first run did not fail. */
  readonly seconds?: number;
  readonly reproduction?: string | undefined;
  readonly testLines?: number;
}

const vitest = join(repository, 'node_modules/vitest/vitest.mjs');
/** `dsp shrink` takes these from no recorded run. */
const trustedFlags = new Set(['--bin', '--config', '--image', '--scenario']);

export async function shrinkPair(pair: Pair, context: ShrinkContext): Promise<PairShrink> {
  const { form, seed, shrinkFlags, workspace, folder } = context;
  const dsp = (invocation: Invocation) => runNode(workspace.launcher, invocation, pair, context);
  const { env, args } = invocationOf(pair, 'broken', form);
  for (const command of pair.prepare) await dsp(parseCommand(command));
  const found = await dsp({ env, args: withFlags(args, ['--seed', seed, '--out', folder]) });
  if (found.exitCode !== 1) return {};
  const trusted = args.flatMap((arg, index) =>
    trustedFlags.has(arg) ? [arg, args[index + 1]!] : [],
  );
  const shrink = await dsp({ env, args: ['shrink', '--out', folder, ...trusted, ...shrinkFlags] });
  const seconds = shrink.durationMs / 1000;
  const shrunk = realpathSync(join(folder, 'latest'));
  if (!existsSync(join(shrunk, runFiles.test))) return { seconds };
  const [measured] = readReproductions(shrunk);
  const test = readFileSync(join(shrunk, runFiles.test), 'utf8');
  const scenario = join(shrunk, runFiles.scenario);
  if (existsSync(scenario))
    cpSync(scenario, workspace.pathOf(pair, join(pair.program, runFiles.scenario)));
  return {
    seconds,
    reproduction:
      measured && `${measured.steps.join(', ') || 'no fault'} ${failureRateText(measured)}`,
    testLines: test.trimEnd().split('\n').length,
    broken: await runTests(test, 'broken', pair, context),
    twin: await runTests(testForTwin(test, pair), 'twin', pair, context),
  };
}

async function runTests(
  test: string,
  side: Side,
  pair: Pair,
  context: ShrinkContext,
): Promise<TestOutcome[]> {
  writeFileSync(context.workspace.pathOf(pair, join(pair.program, runFiles.test)), test);
  const invocation = { ...invocationOf(pair, side, context.form), args: ['run', runFiles.test] };
  const outcomes: TestOutcome[] = [];
  while (outcomes.length < context.tests[side]) {
    const { exitCode, all } = await runNode(vitest, invocation, pair, context);
    if (exitCode === 0) outcomes.push('passed');
    else outcomes.push(all.includes('AssertionError') ? 'failed' : 'error');
  }
  return outcomes;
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
