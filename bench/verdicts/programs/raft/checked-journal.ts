/** A journal with checksums. It refuses damage anywhere but in its last record. */
import { readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { type Journal, openJournal } from '../shared/journal.ts';
import { bug } from './settings.ts';

type Checked<Item> = readonly [checksum: number, record: Item];

const checksumOf = (record: unknown): number => crc32(JSON.stringify(record));

export function openCheckedJournal<Item>(): Journal<Item> {
  const path = join(process.env['DATA']!, 'journal');
  const lines = statSync(path, { throwIfNoEntry: false })
    ? readFileSync(path, 'latin1').split('\n').slice(0, -1)
    : [];
  let intactBytes = 0;
  for (const [index, line] of lines.entries()) {
    if (!isIntact(line)) {
      if (index < lines.length - 1 && bug !== 'cuts-at-damage')
        throw new Error(`record ${index} of the journal is damaged`);
      truncateSync(path, intactBytes);
      break;
    }
    intactBytes += line.length + 1;
  }
  const journal = openJournal<Checked<Item>>();
  return {
    records: journal.records.map(([, record]) => record),
    append: (record) => journal.append([checksumOf(record), record]),
  };
}

function isIntact(line: string): boolean {
  try {
    const [checksum, record] = JSON.parse(line) as Checked<unknown>;
    return bug === 'ignores-checksum' || checksum === checksumOf(record);
  } catch {
    return false;
  }
}
