/**
 * A store of registers on one node, whose log has checksums. It exits when a sync fails or the log
 * is damaged. Each bug carries on instead, which survives any crash on a sound disk.
 */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { serveRegisters, type Write } from '../shared/registers.ts';

const bug = process.env['BUG'];
const folder = process.env['DATA']!;
const file = fs.openSync(join(folder, 'log'), 'a+');
/** With a fixed size, damage to one record cannot hide the next. */
const recordBytes = 128;

const encode = (json: string): string => `${crc32(json)} ${json}`.padEnd(recordBytes);

function replay(): Write[] {
  const text = fs.readFileSync(file, 'latin1');
  const records: Write[] = [];
  for (let end = recordBytes; end <= text.length; end += recordBytes) {
    const record = text.slice(end - recordBytes, end);
    const json = record.slice(record.indexOf(' ')).trim();
    if (encode(json) === record) records.push(JSON.parse(json) as Write);
    // Each append is synced, so only the last record can be torn.
    else if (end === text.length || bug === 'cuts-at-damage') break;
    else throw new Error(`record ${records.length} of the log is damaged`);
  }
  fs.ftruncateSync(file, records.length * recordBytes);
  fs.fsyncSync(file);
  fs.fsyncSync(fs.openSync(folder, 'r'));
  return records;
}

function append(write: Write): void {
  fs.appendFileSync(file, encode(JSON.stringify(write)));
  try {
    fs.fsyncSync(file);
  } catch {
    if (bug !== 'retries-sync') process.exit(1);
    fs.fsyncSync(file);
  }
}

serveRegisters({ records: replay(), append });
