/**
 * Finds the causes of a failure on real nodes, in four stages:
 *
 * 1. Try the candidates, the smallest first, until one fails.
 * 2. Drop the causes that it fails without.
 * 3. Add rounds until it fails in every one of a few runs.
 * 4. Measure it on further runs. These decide nothing, or the rate would be that of a lucky pick.
 *
 * No candidate has more rounds than the original's faults allow. A step may inject more faults than
 * it did there, so a run that has done so is never the result.
 */
import type { Suspects } from '../../../causes/suspects.ts';
import { signalUntil } from '../cluster-pool.ts';
import { type MeasuredRate, rateAmong, sampleSizeFor, sampleSizes } from '../rate.ts';
import {
  candidatesOfPass,
  type CauseCandidate,
  keyOfCauses,
  repeatedCauses,
  roundSecondsOf,
  roundsWithin,
  type SelectedStep,
} from './candidates.ts';

export type SearchStage = 'search' | 'reduce' | 'repeat' | 'measure';

export interface CandidateRun {
  readonly candidate: CauseCandidate;
  /** `similar`: a milder form of the same anomaly, which fails the test too. */
  readonly result: 'same' | 'similar' | 'other' | 'passed' | 'unjudged';
  /** The finding came before the first fault. */
  readonly isInCalm: boolean;
  readonly faults: number;
  readonly seconds: number;
  readonly summary: string;
  /** Undefined if the run ended in an error. */
  readonly folder: string | undefined;
}

export interface CauseSearch {
  readonly suspects: Suspects;
  readonly selected: SelectedStep | undefined;
  readonly passes: number;
  /** The number of faults in the original run. */
  readonly faultsMax: number;
  /** A `performance.now()` time, at which `signal` aborts at the latest. */
  readonly deadlineMs: number;
  readonly signal: AbortSignal;
  /** Undefined if the signal has aborted. Calls may overlap, and start in their order. */
  readonly run: (
    candidate: CauseCandidate,
    stage: SearchStage,
    signal: AbortSignal,
  ) => Promise<CandidateRun | undefined>;
  readonly clustersAtOnce: () => number;
}

export interface FoundCauses {
  readonly failing: CandidateRun;
  readonly rate: MeasuredRate;
}

const confirmations = 2;
const raisesMax = 2;
const raiseFactor = 3;
const loadSecondsMax = 240;

/** `calm` is a run without faults. Undefined if nothing has failed. */
export async function searchCauses(
  calm: CandidateRun,
  search: CauseSearch,
): Promise<FoundCauses | undefined> {
  const tried = new Set([keyOfCauses([])]);
  const first =
    calm.result === 'same' && calm.faults <= search.faultsMax
      ? calm
      : await firstFailure(search, tried);
  if (first === undefined) return undefined;
  // The measurement keeps the time that it needs, or half of what is left.
  const leftMs = search.deadlineMs - performance.now();
  const reservedMs = Math.min(leftMs / 2, 2 * sampleSizes.small * first.seconds * 1000);
  const early = { ...search, signal: signalUntil(search.deadlineMs - reservedMs, search.signal) };
  const smallest = await reduce(first, early, tried);
  // The smallest may have failed by rare luck.
  const reliable =
    (await raiseRounds(smallest, early)) ??
    (smallest === first ? undefined : await raiseRounds(first, early));
  return measure(reliable ?? smallest, search);
}

async function firstFailure(
  search: CauseSearch,
  tried: Set<string>,
): Promise<CandidateRun | undefined> {
  const { suspects, selected, passes, signal } = search;
  for (let pass = 1; pass <= passes && !signal.aborted; pass++) {
    const candidates = candidatesOfPass(suspects, selected, pass, passes);
    const failing = await firstFailing(candidates, 'search', search, tried);
    if (failing) return failing;
  }
  return undefined;
}

/** Delta debugging as in `ddmin.ts`, with all pieces of one size side by side, and none twice. */
async function reduce(
  start: CandidateRun,
  search: CauseSearch,
  tried: Set<string>,
): Promise<CandidateRun> {
  let failing = start;
  let size = Infinity;
  while (size >= 1 && 'causes' in failing.candidate && failing.candidate.causes.length > 0) {
    const { causes, repeat } = failing.candidate;
    size = Math.min(size, Math.ceil(causes.length / 2));
    const length = size;
    const candidates: CauseCandidate[] = Array.from(
      { length: Math.ceil(causes.length / length) },
      (_, piece) => causes.toSpliced(piece * length, length),
    )
      .filter((kept) => !tried.has(keyOfCauses(kept)))
      .map((kept) => ({ causes: kept, repeat: Math.max(repeat, repeatedCauses(kept).repeat) }));
    if (failing.isInCalm) candidates.unshift(repeatedCauses([], raiseFactor));
    const smaller = await firstFailing(candidates, 'reduce', search, tried);
    if (smaller) failing = smaller;
    else size = Math.floor(size / 2);
  }
  return failing;
}

/** The earliest in the list that fails. A failure stops the runs of all later ones. */
async function firstFailing(
  candidates: readonly CauseCandidate[],
  stage: SearchStage,
  { run, signal, faultsMax }: CauseSearch,
  tried: Set<string>,
): Promise<CandidateRun | undefined> {
  const isResult = (ended: CandidateRun | undefined): boolean =>
    ended?.result === 'same' && ended.faults <= faultsMax;
  const stops = candidates.map(() => new AbortController());
  const runs = candidates.map(async (candidate, index) => {
    const stop = AbortSignal.any([signal, stops[index]!.signal]);
    const ended = await run(withinFaults(candidate, faultsMax), stage, stop);
    if (isResult(ended)) for (const later of stops.slice(index + 1)) later.abort();
    else if (ended && 'causes' in candidate) tried.add(keyOfCauses(candidate.causes));
    return ended;
  });
  return (await Promise.all(runs)).find(isResult);
}

const withinFaults = (candidate: CauseCandidate, faultsMax: number): CauseCandidate =>
  'causes' in candidate
    ? {
        ...candidate,
        repeat: Math.min(candidate.repeat, roundsWithin(candidate.causes, faultsMax)),
      }
    : candidate;

/** A failing run with the most rounds that were needed; undefined if none has failed. */
async function raiseRounds(
  start: CandidateRun,
  search: CauseSearch,
): Promise<CandidateRun | undefined> {
  if (!('causes' in start.candidate)) return start;
  const { causes } = start.candidate;
  const roundsMax = Math.min(
    Math.floor(loadSecondsMax / roundSecondsOf(causes)),
    roundsWithin(causes, search.faultsMax),
  );
  let { repeat } = start.candidate;
  let failing: CandidateRun | undefined;
  for (let raises = 0; raises <= raisesMax; raises++) {
    const runs = await runTimes(confirmations, { causes, repeat }, 'repeat', search);
    failing = bestOf(raises === 0 && runs.some(hasFailed) ? [start] : runs, search) ?? failing;
    if (runs.every(hasFailed) || repeat >= roundsMax) break;
    repeat = Math.min(repeat * raiseFactor, roundsMax);
  }
  return failing;
}

async function measure(chosen: CandidateRun, search: CauseSearch): Promise<FoundCauses> {
  const size = sampleSizeFor(chosen.seconds / search.clustersAtOnce());
  const runs = await runTimes(size, chosen.candidate, 'measure', search);
  return {
    failing: bestOf([chosen, ...runs], search)!,
    rate: rateAmong(runs.map((ended) => ended && hasFailed(ended))),
  };
}

const runTimes = (
  length: number,
  candidate: CauseCandidate,
  stage: SearchStage,
  { run, signal }: CauseSearch,
): Promise<(CandidateRun | undefined)[]> =>
  Promise.all(Array.from({ length }, () => run(candidate, stage, signal)));

export const hasFailed = (run: CandidateRun | undefined): boolean =>
  run?.result === 'same' || run?.result === 'similar';

/** The shortest run has the report that is easiest to read. */
function bestOf(
  runs: readonly (CandidateRun | undefined)[],
  { faultsMax }: CauseSearch,
): CandidateRun | undefined {
  const failing = runs
    .filter((run) => hasFailed(run) && run!.faults <= faultsMax)
    .toSorted((a, b) => a!.seconds - b!.seconds);
  return failing.find((run) => run!.result === 'same') ?? failing[0];
}
