/**
 * A store of pages with a redo journal. A checkpoint overwrites the changed pages in place, and
 * starts an empty journal. A start after a clean shutdown skips the journal.
 */
import * as fs from 'node:fs';
import type { Value } from 'dsp-harness';
import { bug } from './bugs.ts';
import * as files from './files.ts';
import { decodePages, encodePage, keysPerPage, type Page, pageBytes } from './page-format.ts';
import { decodeRecords, encodeRecord } from './records.ts';
import { type Entry, serveStore } from './serve-store.ts';

interface Change {
  readonly index: number;
  /** Whether `entries` is the whole page, so that it can replace a torn one. */
  readonly isImage: boolean;
  readonly entries: readonly Entry[];
}

const dataName = 'store.pages';
const journalName = 'store.journal';
const markerName = 'store.clean';
const writesPerCheckpoint = 50;
const idleMs = 300;

const data = fs.openSync(files.pathOf(dataName), fs.constants.O_RDWR | fs.constants.O_CREAT);
const pages = decodePages(fs.readFileSync(data));
const pageIndexByKey = new Map<string, number>();
const dirtyIndexes = new Set<number>();
let journal: number | undefined;
let journalLength = 0;

recover();
const idleTimer = setTimeout(checkpointWhenIdle, idleMs);
process.on('SIGTERM', shutDown);
serveStore({ get, put });

function recover(): void {
  files.syncFolder();
  if (files.exists(markerName)) fs.unlinkSync(files.pathOf(markerName));
  else replayJournal();
  for (const index of pages.keys())
    for (const key of pageAt(index).keys()) pageIndexByKey.set(key, index);
  if (bug === 'redo-drops-journal') {
    writeDirtyPages();
    resetJournal();
    fs.fsyncSync(data);
  } else checkpoint();
}

function replayJournal(): void {
  const { records } = decodeRecords<Change>(files.readOrEmpty(journalName));
  // An image must be durable before its page is overwritten. A sync would not do: after a failed
  // sync, the last record is cached but not dirty.
  files.replaceFile(journalName, Buffer.concat(records.map(encodeRecord)));
  for (const change of records) apply(change);
}

function apply({ index, isImage, entries }: Change): void {
  pages[index] = new Map(isImage ? entries : [...pageAt(index), ...entries]);
  dirtyIndexes.add(index);
}

function pageAt(index: number): Page {
  const page = pages[index];
  if (page === undefined) throw new Error(`page ${index} of ${dataName} is corrupt`);
  return page;
}

function get(key: string): Value | undefined {
  const index = pageIndexByKey.get(key);
  return index === undefined ? undefined : pageAt(index).get(key);
}

function put(key: string, value: Value): void {
  const index = pageIndexByKey.get(key) ?? Math.floor(pageIndexByKey.size / keysPerPage);
  const isImage = bug === 'torn-page' ? index === pages.length : !dirtyIndexes.has(index);
  const oldEntries = isImage ? (pages[index] ?? []) : [];
  const change: Change = { index, isImage, entries: [...oldEntries, [key, value]] };
  files.writeAndSync(journal!, encodeRecord(change));
  apply(change);
  pageIndexByKey.set(key, index);
  journalLength += 1;
  if (journalLength >= writesPerCheckpoint) checkpoint();
  idleTimer.refresh();
}

function checkpoint(): void {
  writeDirtyPages();
  fs.fsyncSync(data);
  resetJournal();
}

function checkpointWhenIdle(): void {
  if (journalLength === 0) return;
  if (bug === 'idle-checkpoint') {
    writeDirtyPages();
    resetJournal();
  } else checkpoint();
}

function writeDirtyPages(): void {
  for (const index of dirtyIndexes) {
    const written = fs.writeSync(data, encodePage(pageAt(index)), 0, pageBytes, index * pageBytes);
    if (written < pageBytes) throw new Error(`short write to ${dataName}`);
  }
  dirtyIndexes.clear();
}

function resetJournal(): void {
  if (journal !== undefined) fs.closeSync(journal);
  if (files.exists(journalName)) fs.unlinkSync(files.pathOf(journalName));
  journal = fs.openSync(files.pathOf(journalName), 'ax');
  journalLength = 0;
  files.syncFolder();
}

function shutDown(): void {
  if (bug !== 'early-clean-marker') checkpoint();
  files.writeFile(markerName, '');
  files.syncFolder();
  if (bug === 'early-clean-marker') checkpoint();
  process.exit(0);
}
