/**
 * `rows.jsonl`: one line for each finished run, appended at once. This is the only state that a
 * campaign needs to resume. It is read line by line, so it may be larger than memory.
 *
 * A controller that is killed may leave an incomplete last line. Resuming first removes it from the
 * file, because a row appended to it would be unreadable too; that run is then repeated.
 */
import { appendFileSync, existsSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { environmentError, messageOf } from '../core/errors.ts';
import { wholeLineChunksOf } from '../store/lines.ts';
import { checked, parseJson } from '../store/read-json.ts';
import { runNumberOf, type CampaignSpec } from './campaign.ts';
import { campaignFiles, readCampaign } from './campaign-folder.ts';
import { rowSchema } from './campaign-schema.ts';
import type { CampaignRow } from './row.ts';
import { openRunSet } from './run-set.ts';

export function appendRow(folder: string, row: CampaignRow): void {
  const path = join(folder, campaignFiles.rows);
  try {
    appendFileSync(path, `${JSON.stringify(row)}\n`);
  } catch (cause) {
    throw environmentError(
      `${path} cannot be written: ${messageOf(cause)}`,
      'is the disk full?',
      cause,
    );
  }
}

export function dropIncompleteRow(folder: string): void {
  const path = join(folder, campaignFiles.rows);
  if (!existsSync(path)) return;
  let end = 0;
  // The pieces hold only whole lines, so their total length is where the last whole line ends.
  for (const piece of wholeLineChunksOf(path)) end += piece.length;
  if (end < statSync(path).size) truncateSync(path, end);
}

/** Reads without repairing the file, which a campaign in progress may be writing. */
export function* readRows(
  folder: string,
  campaign = readCampaign(folder),
): Generator<CampaignRow, void> {
  for (const { row } of storedRows(folder, campaign)) yield row;
}

export interface StoredCampaignRow {
  readonly row: CampaignRow;
  readonly run: number;
  /** The line's position and length in the file, including its newline. */
  readonly offset: number;
  readonly bytes: number;
}

/**
 * The rows of planned runs. If two controllers worked on the same campaign, a run may have two
 * rows: only the first one counts. Throws a data error that names an invalid line.
 */
export function* storedRows(
  folder: string,
  campaign: CampaignSpec,
): Generator<StoredCampaignRow, void> {
  const path = join(folder, campaignFiles.rows);
  if (!existsSync(path)) return;
  const seen = openRunSet(campaign);
  let line = 0;
  let offset = 0;
  for (const piece of wholeLineChunksOf(path)) {
    for (let start = 0, end; (end = piece.indexOf('\n', start)) >= 0; start = end + 1) {
      line += 1;
      const location = `${path}:${line}`;
      const row = checkedRow(
        parseJson(piece.toString('utf8', start, end), anything, location),
        location,
      );
      const run = runNumberOf(campaign, row);
      if (run !== undefined && seen.add(run))
        yield { row, run, offset: offset + start, bytes: end + 1 - start };
    }
    offset += piece.length;
  }
}

const anything = z.unknown();

/**
 * Validates a row. It keeps the order of the fields, so that the row serialises to the same line.
 */
export const checkedRow = (value: unknown, location: string): CampaignRow => ({
  ...(value as object),
  ...checked(value, rowSchema, location),
});
