/**
 * Run records: files that list what each running controller (a dsp process) has started, so that it
 * can be found if both the controller and its reaper, the process that cleans up after it, are
 * killed. A process group is identified by its leader's pid and start time, so that a later process
 * with the same pid is never mistaken for it.
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { startTimeOf } from '../supervisor/group.ts';
import {
  hasControllerEnded,
  isOutsideThisContainer,
  sharesPids,
  thisController,
} from './controller.ts';
import { releaseUnusedLocks } from './lock.ts';
import { privateEntries, privateFolder } from './private-folder.ts';

export interface RecordedGroup {
  readonly pid: number;
  readonly start: string;
  /** A description for messages, such as `n1` or `toxiproxy`. */
  readonly what: string;
}

export interface RunRecord {
  readonly path: string;
  /** In Docker, the run's label. */
  readonly runId: string;
  readonly runtime: 'process' | 'docker';
  readonly controller: string;
  readonly folder: string;
  readonly groups: readonly RecordedGroup[];
}

const suffix = '.run.json';

/** Records a run that this process controls. */
export function recordRun(runtime: RunRecord['runtime'], runId: string, folder: string): RunRecord {
  const path = join(privateFolder(), runId + suffix);
  const controller = thisController();
  const record = { path, runId, runtime, controller, folder: resolve(folder), groups: [] };
  writeRunRecord(record);
  return record;
}

/**
 * The folder for a recorded run's temporary files. Its path is short, because Unix sockets limit
 * the length.
 */
export const temporaryFolderOf = ({ path }: Pick<RunRecord, 'path'>): string =>
  join(dirname(path), `t${basename(path).slice(0, 7)}`);

/** Replaces the record atomically. */
export function writeRunRecord(record: RunRecord): void {
  writeFileSync(`${record.path}.tmp`, JSON.stringify(record));
  renameSync(`${record.path}.tmp`, record.path);
}

export function removeRecord({ path }: Pick<RunRecord, 'path'>): void {
  rmSync(path, { force: true });
  releaseUnusedLocks();
}

export const readRecords = (): RunRecord[] =>
  privateEntries()
    .filter((path) => path.endsWith(suffix))
    .flatMap(readRunRecord);

/** Empty if the run has ended in the meantime, or the file is not a record. */
export function readRunRecord(path: string): RunRecord[] {
  try {
    const record = { ...(JSON.parse(readFileSync(path, 'utf8')) as RunRecord), path };
    const { runId, controller, folder, groups } = record;
    const hasNames = [runId, controller, folder].every((name) => typeof name === 'string');
    return hasNames && groups.every(({ pid }) => Number.isInteger(pid) && pid > 1) ? [record] : [];
  } catch {
    return [];
  }
}

/**
 * The records of runs whose controller has ended. Inside a container, the runs of its host are left
 * out: their processes can only be killed from the host, which needs the record for that.
 */
export const abandonedRuns = (): RunRecord[] =>
  readRecords().filter(
    ({ controller, path }) =>
      hasControllerEnded(controller, path) && !isOutsideThisContainer(controller),
  );

/** The groups of a record that certainly still run, in this process's pid namespace. */
export const liveGroups = ({ controller, groups }: RunRecord): RecordedGroup[] =>
  sharesPids(controller) ? groups.filter(({ pid, start }) => isAlive(pid, start)) : [];

const isAlive = (pid: number, start: string): boolean =>
  Boolean(start) && startTimeOf(pid) === start;
