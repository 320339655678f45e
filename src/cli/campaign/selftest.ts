/**
 * Runs a selftest for the command line: shows its progress, handles signals, and prints a table.
 */
import { patternNamed } from '../../../nodes/patterns/registry.ts';
import {
  runSelftest,
  type SelftestOptions,
  type SelftestProgress,
  type SelftestSummary,
} from '../../campaign/run-selftest.ts';
import { recordSeeds, withRecordedSeeds } from '../../campaign/recorded-seeds.ts';
import { selftestOf, type Selftest } from '../../campaign/selftest.ts';
import { seedsMax } from '../../campaign/campaign.ts';
import { workersFor } from '../../campaign/runtime.ts';
import { resolveWithFile } from '../../config/resolve.ts';
import { settingsOf } from '../../config/settings.ts';
import { exitStatus, usageError } from '../../core/errors.ts';
import { definitionsWith } from '../../run/plan/definitions.ts';
import { listenForInterruption } from '../interruption.ts';
import { wholeNumber } from '../numbers.ts';
import { print, printJson } from '../output.ts';
import type { Snapshot } from '../progress/snapshot.ts';
import { progressView } from '../progress/view.ts';
import { typedSettings } from '../setting-flags.ts';
import { variableSettings } from './open.ts';
import { selftestTable } from './selftest-table.ts';

export interface OpenedSelftest {
  readonly selftest: Selftest;
  readonly workers: number;
  readonly title: string;
  readonly seedsFile: string | undefined;
}

export interface SelftestTexts {
  readonly config: string | undefined;
  readonly seeds: string | undefined;
  readonly rightSeeds: string | undefined;
  readonly workers: string | undefined;
  readonly seedsFile?: string | undefined;
}

export const seedsDefault = 200;
export const rightSeedsDefault = 5;

/**
 * By default uses fixed seeds under the simulator, so that the result only changes with the code.
 */
export async function openSelftest(
  flags: Readonly<Record<string, unknown>>,
  texts: SelftestTexts,
): Promise<OpenedSelftest> {
  const { config, file, given } = await resolveWithFile({
    flags: typedSettings(flags),
    environment: process.env,
    path: texts.config,
    folder: process.cwd(),
  });
  const isAsked = (setting: string): boolean =>
    flags[setting] !== undefined || given.settings.includes(setting);
  const runtime = isAsked('runtime') ? config.runtime : 'sim';
  const pattern = flags['pattern'] as string | undefined;
  const bug = config.bug.length === 0 && pattern !== undefined ? bugsOf(pattern) : config.bug;
  const settings = settingsOf({ ...config, bug, runtime, seed: config.seed ?? '1' }, given);
  const seeds = numberOf('--seeds', texts.seeds, 1, seedsDefault);
  const rightSeeds = numberOf('--right-seeds', texts.rightSeeds, 0, rightSeedsDefault);
  const size = {
    seeds,
    rightSeeds,
    ...(isAsked('workload') ? { workload: config.workload } : {}),
    ...variableSettings(flags, given),
  };
  const { seedsFile } = texts;
  const selected = selftestOf(settings, size, definitionsWith(file));
  const selftest = seedsFile === undefined ? selected : withRecordedSeeds(selected, seedsFile);
  const workers =
    texts.workers === undefined
      ? workersFor(settings)
      : wholeNumber('--workers', texts.workers, 1, 1000);
  const bugs = new Set(selftest.hunts.map(({ bug }) => bug.id)).size;
  const title = [
    `seed ${settings.seed}`,
    `${bugs} bugs, at most ${seeds} seeds under each nemesis; right systems, ${rightSeeds} seeds under each`,
    `${settings.nodes} nodes, ${settings.timeLimitSeconds} s, ${runtime}, ${workers} workers`,
  ].join(' · ');
  return { selftest, workers, title, seedsFile };
}

/** Throws a usage error for a pattern without planted bugs. */
function bugsOf(pattern: string): string[] {
  const ids = Object.keys(patternNamed(pattern)!.bugs).map((bug) => `${pattern}/${bug}`);
  if (ids.length > 0) return ids;
  throw usageError(
    `--pattern: ${pattern} has no planted bugs`,
    'dsp list bugs says which patterns have some',
  );
}

const numberOf = (flag: string, text: string | undefined, min: number, otherwise: number): number =>
  text === undefined ? otherwise : wholeNumber(flag, text, min, seedsMax);

export async function conductSelftest(
  { selftest, workers, title, seedsFile }: OpenedSelftest,
  { json, quiet, stopAtFirst }: Readonly<Record<'json' | 'quiet' | 'stopAtFirst', boolean>>,
): Promise<number> {
  const { summary, interruptedBy } = await followed(
    selftest,
    { workers, stopAtFirst },
    title,
    quiet,
  );
  if (json) printJson(summary);
  else print(selftestTable(summary));
  if (seedsFile !== undefined) recordSeeds(seedsFile, summary.hunts);
  return interruptedBy ?? (summary.passed ? exitStatus.valid : exitStatus.invalid);
}

const progressMs = 500;

async function followed(
  selftest: Selftest,
  options: Pick<SelftestOptions, 'workers' | 'stopAtFirst'>,
  title: string,
  quiet: boolean,
): Promise<{ summary: SelftestSummary; interruptedBy: number | undefined }> {
  await using view = progressView(title, quiet, line);
  using interruption = listenForInterruption(() =>
    view.note('interrupted: no new runs will start'),
  );
  const beganMs = performance.now();
  let now: SelftestProgress | undefined;
  const timer = setInterval(() => {
    const elapsedSeconds = (performance.now() - beganMs) / 1000;
    if (now !== undefined) view.update({ ...now, step: 'runs', elapsedSeconds });
  }, progressMs);
  try {
    const summary = await runSelftest(selftest, {
      ...options,
      onProgress: (progress) => void (now = progress),
      signal: interruption.graceful,
      stopNow: interruption.now,
    });
    return { summary, interruptedBy: interruption.status };
  } finally {
    clearInterval(timer);
  }
}

const line = (_: unknown, now: SelftestProgress & Snapshot): string =>
  [
    `${Math.round(now.elapsedSeconds)} s`,
    `${now.runs} runs`,
    `${now.huntsDone} of ${now.hunts} hunts over`,
    `${now.rightDone} of ${now.rightRuns} right runs, ${now.rightFailed} not valid`,
  ].join(' · ');
