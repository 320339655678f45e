/**
 * Undo records: files that list which external nodes a run uses, and which of its external faults
 * are not undone yet. They prevent two runs from testing one cluster at once, and a run from
 * starting while an earlier fault may be active. A record is only ever printed; nothing in it is
 * executed.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { hasControllerEnded, isThisController, thisController } from './controller.ts';
import { releaseUnusedLocks } from './lock.ts';
import { privateEntries, privateFolder } from './private-folder.ts';

export interface UndoRecord {
  readonly path: string;
  readonly controller: string;
  readonly folder: string;
  /** `host:port` of each external node. */
  readonly addresses: readonly string[];
  readonly faults: readonly { readonly name: string; readonly undo: string }[];
  /** The run is over, though its process may go on to other runs. */
  readonly hasEnded: boolean;
}

interface Claim {
  save(faults: UndoRecord['faults']): void;
  /** Removes the record, unless it has faults. */
  release(): void;
}

const suffix = '.undo.json';

/** Throws an environment error if the nodes are not free. */
export function claimNodes(folder: string, addresses: readonly string[]): Claim {
  const path = join(privateFolder(), randomUUID() + suffix);
  const identity = { path, controller: thisController(), folder: resolve(folder), addresses };
  let record: UndoRecord = { ...identity, faults: [], hasEnded: false };
  // Written first, so that of two runs that start together at least one sees the other.
  write(record);
  removeEmptyRecords();
  const other = readAll().find(
    (each) => each.path !== path && each.addresses.some((one) => addresses.includes(one)),
  );
  if (other !== undefined) {
    removeUndoRecord(record);
    throw refusal(other);
  }
  return {
    save: (faults) => write((record = { ...record, faults })),
    release: () =>
      record.faults.length === 0 ? removeUndoRecord(record) : write({ ...record, hasEnded: true }),
  };
}

const refusal = (other: UndoRecord): Error =>
  isOver(other)
    ? environmentError(
        `an earlier run has not undone its ${other.faults.map(({ name }) => name).join(', ')} in this cluster`,
        'dsp clean prints how to undo that; afterwards run dsp clean --undone',
      )
    : environmentError(
        `another run (pid ${Number.parseInt(other.controller, 10)}, ${other.folder}) is testing this cluster`,
        `each run would see the other's faults: wait until it ends; if it has ended, remove ${other.path}`,
      );

/** The records of ended runs that have left faults. `alsoOwn` counts this process as ended. */
export const unfinishedRecords = (alsoOwn = false): UndoRecord[] =>
  readAll().filter(
    (record) =>
      record.faults.length > 0 &&
      (isOver(record) || (alsoOwn && isThisController(record.controller))),
  );

/** Removes the records of runs that were killed while no fault was active. */
export function removeEmptyRecords(): void {
  for (const record of readAll())
    if (record.faults.length === 0 && isOver(record)) removeUndoRecord(record);
}

export function removeUndoRecord({ path }: UndoRecord): void {
  rmSync(path, { force: true });
  releaseUnusedLocks();
}

/** Instructions for the user to undo the faults by hand. */
export const undoLines = (records: readonly UndoRecord[]): string[] =>
  records.flatMap(({ folder, faults }) => [
    `${folder}: these faults may still be active; undo them, then run dsp clean --undone`,
    ...faults.map(({ name, undo }) => `  ${name}: ${undo}`),
  ]);

const isOver = ({ hasEnded, controller, path }: UndoRecord): boolean =>
  hasEnded || hasControllerEnded(controller, path);

function write(record: UndoRecord): void {
  writeFileSync(`${record.path}.tmp`, JSON.stringify(record), { mode: 0o600 });
  renameSync(`${record.path}.tmp`, record.path);
}

const readAll = (): UndoRecord[] =>
  privateEntries()
    .filter((path) => path.endsWith(suffix))
    .flatMap((path) => {
      try {
        const record = { ...(JSON.parse(readFileSync(path, 'utf8')) as UndoRecord), path };
        const hasLists = [record.addresses, record.faults].every((list) => Array.isArray(list));
        return hasLists && typeof record.controller === 'string' ? [record] : [];
      } catch {
        // The record was removed in the meantime, because its run has ended.
        return [];
      }
    });
