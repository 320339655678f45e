/**
 * The messages between the coordinator and queue workers. Each side validates all that it receives.
 */
import { z } from 'zod';
import { runNumberOf, runsInMatrix, type CampaignSpec } from '../campaign.ts';
import { campaignSchema } from '../campaign-schema.ts';
import { withTrustedReplay, type CampaignRow } from '../row.ts';
import { checkedRow } from '../row-file.ts';
import { dataError } from '../../core/errors.ts';
import {
  checked,
  count,
  flag,
  object,
  parseJson,
  text,
  stringList,
  stringsByName,
} from '../../store/read-json.ts';
import type { ShardSettings } from '../workers/task.ts';

export const messageBytesMax = 16 * 2 ** 20;
export const batchRunsMax = 100;
export const lostSecondsMax = 3600;

/** A campaign that a coordinator has published for workers. */
export interface Offer {
  /**
   * Identifies the coordinator's dsp code (`buildOfDsp`). The only field that all versions must be
   * able to read.
   */
  readonly build: string;
  /** The digests of the user's files and the versions of their packages (`userFiles`). */
  readonly files: Readonly<Record<string, string>>;
  readonly campaign: CampaignSpec;
  /** How long a worker may be silent before its batches go to others. */
  readonly lostSeconds: number;
  /** Present if the cells are the shards of one sweep. */
  readonly sweep?: ShardSettings | undefined;
}

const policySchema = z.object({
  known: z.array(z.object({ fingerprint: text, readings: stringList }), 'a list'),
  failOn: stringList,
  warnings: stringList,
});

/** Drops all other fields, because these become options of a run. */
const shardSettingsSchema = z.object({
  keep: flag,
  stopOnViolation: flag,
  checkDeterminism: flag,
  policy: policySchema.optional(),
});

export const offerSchema: z.ZodType<Offer> = object({
  build: text,
  files: stringsByName,
  campaign: campaignSchema,
  lostSeconds: count.min(1, 'at least 1').max(lostSecondsMax, `at most ${lostSecondsMax}`),
  sweep: shardSettingsSchema.optional(),
});

/** The data of a job: the numbers of its runs. */
export type Batch = readonly number[];

export function checkedBatch(data: unknown, campaign: CampaignSpec): Batch {
  const run = count.lt(runsInMatrix(campaign), 'a run of the campaign');
  return checked(data, z.array(run, 'a list').max(batchRunsMax, 'a shorter list'), 'the batch');
}

/** A run that a worker has finished. */
export interface FinishedRun {
  readonly row: CampaignRow;
  /** The name under which the run's folder was uploaded. */
  readonly archive?: string;
}

/** The result of a job. Runs of the batch that are missing from it are queued again. */
export interface JobResult {
  readonly worker: string;
  readonly made: readonly FinishedRun[];
}

const jobResultSchema = object({
  worker: text.max(300, 'a short string'),
  made: z.array(object({ row: z.unknown(), archive: z.uuid('a UUID').exactOptional() }), 'a list'),
});

/**
 * Parses a job's result into its runs by number. Throws a data error if it is invalid, or has a row
 * that does not belong to the batch.
 */
export function parseJobResult(
  json: string,
  batch: Batch,
  campaign: CampaignSpec,
): { readonly worker: string; readonly made: ReadonlyMap<number, FinishedRun> } {
  const { worker, made: sent } = parseJson(json, jobResultSchema, 'the response of a worker');
  const made = new Map<number, FinishedRun>();
  for (const each of sent) {
    const row = checkedRow(each.row, `a row of worker ${worker}`);
    const run = runNumberOf(campaign, row);
    if (run === undefined || !batch.includes(run) || made.has(run))
      throw dataError(`worker ${worker} sent a row from another batch`);
    made.set(run, { ...each, row: withTrustedReplay(row, campaign, run) });
  }
  return { worker, made };
}
