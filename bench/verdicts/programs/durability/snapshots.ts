/** A store with one log, which it empties after it has written all values to a snapshot. */
import * as fs from 'node:fs';
import type { Value } from 'dsp-harness';
import { bug } from './bugs.ts';
import * as files from './files.ts';
import { decodeRecords, encodeRecord } from './records.ts';
import { type Entry, serveStore } from './serve-store.ts';

/** A snapshot, or a record of the log. */
interface Batch {
  readonly sequence: number;
  readonly entries: readonly Entry[];
}

const logName = 'store.wal';
const snapshotName = 'store.snap';
const writesPerSnapshot = 50;

const values = new Map<string, Value>();
const log = fs.openSync(files.pathOf(logName), 'a');
let sequence = 0;

recover();
serveStore({ get: (key) => values.get(key), put });

function recover(): void {
  files.syncFolder();
  if (hasSnapshot()) apply(files.readJson(snapshotName) as Batch);
  const { records, tail } = decodeRecords<Batch>(files.readOrEmpty(logName));
  if (bug === 'zeroed-tail' && tail === 'zeros') throw new Error(`${logName} has an empty record`);
  if (bug === 'torn-tail' && tail === 'torn') throw new Error(`${logName} has a bad checksum`);
  for (const record of records) apply(record);
  if (bug === 'unsynced-recovery' && tail === 'nothing') return;
  // A sync of the log would not do: after a failed sync, its last record is cached but not dirty.
  files.replaceFile(snapshotName, snapshotJson());
  clearLog();
}

function hasSnapshot(): boolean {
  try {
    return files.exists(snapshotName);
  } catch (error) {
    if (bug === 'stat-error') return false;
    throw error;
  }
}

function apply(batch: Batch): void {
  if (batch.sequence <= sequence) return;
  sequence = batch.sequence;
  for (const [key, value] of batch.entries) values.set(key, value);
}

function put(key: string, value: Value): void {
  const record: Batch = { sequence: sequence + 1, entries: [[key, value]] };
  files.writeAndSync(log, encodeRecord(record));
  apply(record);
  if (sequence % writesPerSnapshot === 0) compact();
}

function compact(): void {
  const temporary = `${snapshotName}.tmp`;
  if (bug === 'clears-log-first') clearLog();
  files.withFile(temporary, 'w', (file) => {
    fs.writeFileSync(file, snapshotJson());
    if (bug !== 'rename-before-sync') fs.fsyncSync(file);
    fs.renameSync(files.pathOf(temporary), files.pathOf(snapshotName));
    if (bug === 'rename-before-sync') fs.fsyncSync(file);
  });
  files.syncFolder();
  if (bug !== 'clears-log-first') clearLog();
}

function snapshotJson(): string {
  return JSON.stringify({ sequence, entries: [...values] } satisfies Batch);
}

function clearLog(): void {
  fs.ftruncateSync(log, 0);
  fs.fsyncSync(log);
}
