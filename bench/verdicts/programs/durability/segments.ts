/**
 * A store that flushes each full log to an immutable table, and merges its tables now and then.
 * The manifest names the live files.
 */
import * as fs from 'node:fs';
import type { Value } from 'dsp-harness';
import { bug } from './bugs.ts';
import * as files from './files.ts';
import { decodeRecords, encodeRecord } from './records.ts';
import { type Entry, serveStore } from './serve-store.ts';

interface Manifest {
  /** The number of the live log. */
  readonly generation: number;
  /** Oldest first. */
  readonly tables: readonly string[];
  readonly mergedAtMs: number;
}

const manifestName = 'MANIFEST';
const logHeader = Buffer.from('segment\n');
const writesPerLog = 50;
/** Longer than the calm step of a sweep. */
const mergeIntervalMs = 8000;

files.syncFolder();
if (!files.exists(manifestName)) createManifest();
let manifest = files.readJson(manifestName) as Manifest;
let unflushed = readLog();
const values = new Map([...readTables(), ...unflushed]);
// A sync of the log would not do: after a failed sync, its last record is cached but not dirty.
flush();
let log = createLog();
serveStore({ get: (key) => values.get(key), put });

function createManifest(): void {
  const empty: Manifest = { generation: 1, tables: [], mergedAtMs: Date.now() };
  if (bug === 'first-manifest') files.writeFile(manifestName, JSON.stringify(empty));
  else files.replaceFile(manifestName, JSON.stringify(empty));
}

function logName(): string {
  return `${manifest.generation}.wal`;
}

function readLog(): Entry[] {
  if (!files.exists(logName())) return [];
  let bytes: Buffer;
  try {
    bytes = fs.readFileSync(files.pathOf(logName()));
  } catch (error) {
    if (bug === 'read-error') return [];
    throw error;
  }
  if (bug === 'headerless-log' && !bytes.subarray(0, logHeader.length).equals(logHeader))
    throw new Error(`${logName()} has no header`);
  return decodeRecords<Entry>(bytes.subarray(logHeader.length)).records;
}

function readTables(): Entry[] {
  return manifest.tables.flatMap((name) => files.readJson(name) as Entry[]);
}

function createLog(): number {
  const file = fs.openSync(files.pathOf(logName()), 'w');
  files.writeAndSync(file, logHeader);
  if (bug !== 'unsynced-name') files.syncFolder();
  return file;
}

function put(key: string, value: Value): void {
  files.writeAndSync(log, encodeRecord([key, value]));
  values.set(key, value);
  unflushed.push([key, value]);
  if (unflushed.length < writesPerLog) return;
  fs.closeSync(log);
  flush();
  // The clock may have been set back.
  if (Math.abs(Date.now() - manifest.mergedAtMs) >= mergeIntervalMs) merge();
  log = createLog();
}

function flush(): void {
  const name = `${manifest.generation}.table`;
  const tables = [...manifest.tables];
  try {
    files.withFile(name, 'w', writeTable);
    tables.push(name);
  } catch (error) {
    if (bug !== 'write-error' || (error as NodeJS.ErrnoException).syscall !== 'write') throw error;
  }
  commit({ ...manifest, generation: manifest.generation + 1, tables });
  unflushed = [];
}

function writeTable(file: number): void {
  fs.writeFileSync(file, JSON.stringify([...new Map(unflushed)]));
  try {
    fs.fsyncSync(file);
  } catch (error) {
    if (bug !== 'sync-error') throw error;
    fs.fsyncSync(file);
  }
}

function merge(): void {
  const name = `${manifest.generation}.merged`;
  const json = JSON.stringify([...new Map(readTables())]);
  if (bug === 'unsynced-merge') fs.writeFileSync(files.pathOf(name), json);
  else files.writeFile(name, json);
  if (bug === 'deletes-inputs-first')
    for (const input of manifest.tables) fs.unlinkSync(files.pathOf(input));
  commit({ ...manifest, tables: [name], mergedAtMs: Date.now() });
}

/** Runs between two logs, so every file that the manifest does not name is obsolete. */
function commit(next: Manifest): void {
  // The name of a table must be durable before the manifest refers to it.
  files.syncFolder();
  files.replaceFile(manifestName, JSON.stringify(next));
  manifest = next;
  for (const name of fs.readdirSync(files.pathOf('.')))
    if (/^\d+\./.test(name) && !manifest.tables.includes(name)) fs.unlinkSync(files.pathOf(name));
}
