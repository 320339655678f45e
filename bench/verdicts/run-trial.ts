/** Runs dsp once, as a user would, and keeps the evidence of a wrong verdict. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { type Invocation, invocationOf, type Pair, parseCommand, withFlags } from './pair.ts';
import type { Result } from './results.ts';
import { isRight, score } from './score.ts';
import { type Trial, trialName } from './selection.ts';
import type { Workspace } from './workspace.ts';

export interface TrialContext {
  readonly workspace: Workspace;
  readonly out: string;
  readonly signal: AbortSignal;
}

type Measurement = Pick<Result, 'outcome' | 'seconds' | 'summary'>;

interface DspRun {
  readonly exitCode?: number;
  /** Its stdout and stderr together. */
  readonly all: string;
  readonly timedOut: boolean;
  readonly durationMs: number;
}

export const runMsMax = 45 * 60_000;
const cleanUpMsMax = 60_000;

export const evidenceFolder = (out: string, run: string): string => join(out, 'runs', run);

/** Returns undefined for an interrupted run, whose verdict says nothing about dsp. */
export async function runTrial(
  pair: Pair,
  trial: Trial,
  { workspace, out, signal }: TrialContext,
): Promise<Measurement | undefined> {
  const folder = evidenceFolder(out, trialName(trial));
  rmSync(folder, { recursive: true, force: true });
  const inputs = join(folder, 'inputs');
  mkdirSync(inputs, { recursive: true });
  const runDsp = ({ env, args }: Invocation): Promise<DspRun> =>
    execa(
      process.execPath,
      [workspace.launcher, ...args.map((arg) => arg.replace('{inputs}', () => inputs))],
      {
        cwd: workspace.pathOf(pair, pair.program),
        env: { ...withoutDspSettings(process.env), NO_COLOR: '1', FORCE_COLOR: undefined, ...env },
        extendEnv: false,
        stdin: 'ignore',
        all: true,
        reject: false,
        timeout: runMsMax,
        cancelSignal: signal,
        forceKillAfterDelay: cleanUpMsMax,
      },
    );
  const { env, args } = invocationOf(pair, trial.side, trial.form);
  const flags = ['--seed', String(trial.seed), '--out', folder];
  const failedPreparation = await prepare(pair, runDsp);
  const run = failedPreparation ?? (await runDsp({ env, args: withFlags(args, flags) }));
  const verdict = run.timedOut ? undefined : readVerdict(folder);
  if (signal.aborted || verdict?.interrupted) {
    rmSync(folder, { recursive: true, force: true });
    return undefined;
  }

  // Paths contain the pair's name, which could match the expected text.
  const output = run.all.replaceAll(/\S*\/\S*/g, (path) => path.replaceAll(pair.name, ''));
  const outcome = score(pair, trial.side, { exitCode: run.exitCode, output, verdict });
  if (isRight({ outcome })) rmSync(folder, { recursive: true, force: true });
  else writeFileSync(join(folder, 'output.txt'), `${run.all}\nexit status ${run.exitCode}\n`);
  const summary = verdict?.summary ?? (run.timedOut ? 'timed out' : run.all.slice(-300));
  return { outcome, seconds: run.durationMs / 1000, summary };
}

/** Resolves to the first command that fails. Exit status 1 is no failure: `dsp known` needs one. */
async function prepare(
  pair: Pair,
  runDsp: (invocation: Invocation) => Promise<DspRun>,
): Promise<DspRun | undefined> {
  for (const command of pair.prepare) {
    const run = await runDsp(parseCommand(command));
    if (run.exitCode !== 0 && run.exitCode !== 1) return run;
  }
  return undefined;
}

/** Variables such as `DSP_QUIET_SECONDS` act as flags, and would change the pair's command. */
export const withoutDspSettings = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(env).filter(([name]) => !name.startsWith('DSP_'))),
  // The board's own jobs use the cores.
  DSP_JOBS_MAX: '1',
  // A pair's expected text may stand anywhere in the whole result.
  DSP_DETAILS: 'true',
});

function readVerdict(folder: string): VerdictFile | undefined {
  const path = join(folder, 'latest/verdict.json');
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as VerdictFile) : undefined;
}
