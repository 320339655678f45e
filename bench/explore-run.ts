/** Runs one command of dsp for a benchmark, and reads what an exploration has recorded. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { ExploreMarks } from '../src/core/model/explore.ts';
import { builtDspIn } from './built-dsp.ts';
import { ProcessTreeMeter } from './process-tree.ts';

export interface MeasuredCommand {
  /** A checkout of dsp after `npm run build`, or a package. */
  readonly build: string;
  readonly cwd: string;
  /** What follows `dsp`, separated by spaces. */
  readonly command: string;
  readonly out: string;
}

/** A point in a run, counted from its start. */
export interface RunMoment {
  readonly seconds: number;
  readonly cpuSeconds: number;
}

export interface MeasuredRun {
  readonly exitCode: number;
  readonly findings: readonly { readonly line: string; readonly at: RunMoment }[];
  readonly end: RunMoment;
  /** Takes a time that is counted like `Date.now()`. */
  readonly momentAt: (atMs: number) => RunMoment;
}

export interface ExplorationFigures {
  /** When the service was up, counted like `Date.now()`. */
  readonly readyMs: number;
  readonly tried: number;
  readonly planned: number;
  /** From the first watch of the idle service to the last trial. */
  readonly seconds: number;
  /** Without references and restarts. */
  readonly trialsPerSecond: number;
  readonly medianTrialMs: number;
  readonly historyBytes: number;
}

interface Entry {
  readonly startedAt: string;
  readonly f: string;
  readonly timeNs: number;
  readonly value: unknown;
}

export const describeMoment = ({ seconds, cpuSeconds }: RunMoment): string =>
  `${seconds.toFixed(1)} s (${cpuSeconds.toFixed(1)} CPU s)`;

export async function measure({ build, cwd, command, out }: MeasuredCommand): Promise<MeasuredRun> {
  const startMs = Date.now();
  const args = builtDspIn(build, ...command.split(' '), '--out', out);
  const running = execa(process.execPath, args, { cwd, reject: false });
  using meter = new ProcessTreeMeter(running.pid!);
  const momentAt = (atMs: number): RunMoment => ({
    seconds: (atMs - startMs) / 1000,
    cpuSeconds: meter.secondsAt(atMs),
  });
  const findings: MeasuredRun['findings'][number][] = [];
  for await (const line of running.iterable({ from: 'stderr' }))
    if (/^(violation|warning):/.test(line)) findings.push({ line, at: momentAt(Date.now()) });
  const { exitCode = Infinity, stderr } = await running;
  if (exitCode > 2) throw new Error(stderr);
  return { exitCode, findings, end: momentAt(Date.now()), momentAt };
}

export function readExploration(out: string): ExplorationFigures {
  const history = readFileSync(join(out, 'latest/history.jsonl'));
  const [header, ...marks] = history
    .toString()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Entry);
  const ended = marks.find(({ f }) => f === 'explore-ended')!.value;
  const { coverage, seconds } = ended as ExploreMarks['explore-ended'];
  const gapsMs = marks.flatMap(({ f, timeNs }, i) =>
    f === 'explore-trial' ? [(timeNs - marks[i - 1]!.timeNs) / 1e6] : [],
  );
  return {
    readyMs: Date.parse(header!.startedAt) + marks.find(({ f }) => f === 'set-up')!.timeNs / 1e6,
    tried: coverage.reduce((sum, { tried }) => sum + tried, 0),
    planned: coverage.reduce((sum, { planned }) => sum + planned, 0),
    seconds,
    trialsPerSecond: (gapsMs.length * 1000) / gapsMs.reduce((sum, gap) => sum + gap, 0),
    medianTrialMs: gapsMs.toSorted((a, b) => a - b)[gapsMs.length >> 1] ?? NaN,
    historyBytes: history.length,
  };
}

export const describeTrialRate = (figures: ExplorationFigures): string =>
  `${figures.trialsPerSecond.toFixed(1)} trials a second, the median in ${figures.medianTrialMs.toFixed(0)} ms; ` +
  `${figures.tried} of ${figures.planned} in ${figures.seconds} s with references and restarts`;
