/** A lane performs one run of a search at a time: in a worker of this machine, or of a queue. */
import { cpSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { searchPartOf } from '../../core/model/search-part.ts';
import { withTimeLimit } from '../../run/plan/sweep-settings.ts';
import { memoryMegabytesOf } from '../runtime.ts';
import { type ShardSource, shardSecondsMax, type ShardWork } from '../shards/shard-source.ts';
import { openWorker } from '../workers/worker.ts';

/** The folder of a judged run, or why there is none. */
export type LaneResult = { readonly folder: string } | { readonly problem: string };

export interface Lane extends AsyncDisposable {
  /** The run begins no step after `seconds`, and is interrupted by the work's signal. */
  run(plan: Plan, seconds: number): Promise<LaneResult>;
}

export type LaneWork = Pick<ShardWork, 'settings' | 'outFolder' | 'onNote' | 'signal' | 'stopNow'>;

/** `sharesHost`: there may be other lanes. */
export function localLane(whole: Plan, work: LaneWork, sharesHost: boolean): Lane {
  const { settings, outFolder, onNote, signal } = work;
  const worker = openWorker({ memoryMegabytes: memoryMegabytesOf(whole), sharesHost });
  const shard = { ...settings, mayRunAlone: true };
  return {
    async run(plan, seconds) {
      const late = new AbortController();
      using _timer = setTimeout(() => late.abort(), seconds * 1000);
      const outcome = await worker.run(
        { mode: 'run', plan, shard, outFolder, secondsMax: shardSecondsMax },
        signal,
        onNote,
        { onEvent: () => {}, endSteps: late.signal },
      );
      return outcome.how === 'judged' ? { folder: outcome.folder! } : { problem: outcome.message };
    },
    [Symbol.asyncDispose]: () => worker[Symbol.asyncDispose](),
  };
}

interface WaitingRun {
  readonly plan: Plan;
  readonly resolve: (result: LaneResult) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * The workers of a queue serve one offer at a time, so the runs of all lanes travel together, in
 * waves. Returns the function that opens a lane.
 */
export function queuedLanes(source: ShardSource, work: LaneWork): () => Lane {
  let waiting: WaitingRun[] = [];
  let waves = Promise.resolve();
  const sendWave = async (): Promise<void> => {
    // The other lanes have got their results at the same moment, and are about to ask again.
    await new Promise((resolve) => setImmediate(resolve));
    const wave = waiting;
    waiting = [];
    if (wave.length > 0)
      await runWave(wave, source, work).catch((error: unknown) => {
        for (const { reject } of wave) reject(error);
      });
  };
  return () => ({
    run: (plan, seconds) =>
      new Promise((resolve, reject) => {
        waiting.push({ plan: limitedTo(plan, seconds), resolve, reject });
        waves = waves.then(sendWave);
      }),
    [Symbol.asyncDispose]: () => Promise.resolve(),
  });
}

async function runWave(
  wave: readonly WaitingRun[],
  source: ShardSource,
  work: LaneWork,
): Promise<void> {
  const plans = wave.map(({ plan }) => plan);
  using ended = await source(plans, { ...work, onEvent: () => {}, onEnd: () => {} });
  const [error] = ended.errors;
  // Without workers, further waves would only wait again.
  if (error !== undefined && ended.folders.length === 0) throw error;
  for (const { plan, resolve } of wave) {
    const sent = ended.folderOf?.(plan);
    const folder = sent && mkdtempSync(join(work.outFolder, 'search-'));
    if (folder) cpSync(sent, folder, { recursive: true });
    resolve(folder ? { folder } : { problem: error?.message ?? 'its worker sent no result' });
  }
}

/** A queue has no message that ends the steps. A draw is short by itself. */
const limitedTo = (plan: Plan, seconds: number): Plan =>
  searchPartOf(plan) === 'steps' && !traitsOf(plan.runtime).isVirtual
    ? withTimeLimit(plan, Math.ceil(seconds))
    : plan;
