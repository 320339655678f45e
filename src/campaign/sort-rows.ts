/**
 * Puts `rows.jsonl` into the order of the plan, so that the results do not depend on which run
 * ended first. The index of the lines is a file too: memory does not grow with the rows.
 */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { runNumbers, type CampaignSpec } from './campaign.ts';
import { campaignFiles } from './campaign-folder.ts';
import { storedRows } from './row-file.ts';

/** Replaces the file atomically. A file with duplicate or unplanned rows is left as it is. */
export function sortRows(folder: string, campaign: CampaignSpec): void {
  const path = join(folder, campaignFiles.rows);
  using rows = opened(path, 'r');
  using index = temporaryFile(`${path}.${process.pid}.index`);
  using sorted = temporaryFile(`${path}.${process.pid}.tmp`);
  // The index has one fixed-size entry for each run number: its line's offset and length.
  const entry = new Float64Array(2);
  const { byteLength } = entry;
  for (const { run, offset, bytes } of storedRows(folder, campaign)) {
    entry.set([offset, bytes]);
    fs.writeSync(index.file, entry, 0, byteLength, run * byteLength);
  }
  for (const run of runNumbers(campaign)) {
    fs.readSync(index.file, entry.fill(0), 0, byteLength, run * byteLength);
    const line = Buffer.allocUnsafe(entry[1]!);
    fs.readSync(rows.file, line, 0, line.length, entry[0]!);
    fs.writeFileSync(sorted.file, line);
  }
  fs.fsyncSync(sorted.file);
  // Duplicate and unplanned rows were not copied, so the sizes differ if there are any.
  if (fs.fstatSync(sorted.file).size === fs.statSync(path).size) fs.renameSync(sorted.path, path);
}

interface OpenFile extends Disposable {
  readonly file: number;
  readonly path: string;
}

function opened(path: string, flags: string): OpenFile {
  const file = fs.openSync(path, flags);
  return { file, path, [Symbol.dispose]: () => fs.closeSync(file) };
}

function temporaryFile(path: string): OpenFile {
  const file = fs.openSync(path, 'w+');
  const remove = (): void => {
    fs.closeSync(file);
    fs.rmSync(path, { force: true });
  };
  return { file, path, [Symbol.dispose]: remove };
}
