/** Reads the logs of a cluster once for all its briefs, and for both the summary and the report. */
import { statSync } from 'node:fs';
import type { LoggedRecord } from '../../core/text/log-records.ts';
import { type LogFocus, type RareLine, rareLinesOfEach } from '../../core/text/rare-lines.ts';
import { timesPathOf } from '../../store/log-times.ts';
import { type ClusterLogs, logRecordsIn } from './cluster-record.ts';

export interface LogQuery extends LogFocus {
  /** If the first of the nodes has exited: when it last started. */
  readonly startNs: number | undefined;
}

/** Not redacted. */
export interface ScannedLines {
  readonly rare: readonly RareLine[];
  /** The last lines of a node that has exited. */
  readonly last: readonly LoggedRecord[];
}

export const briefLinesMax = 14;
const lastLinesMax = 2;
/** Enough for all clusters that the briefs of one run concern. */
const scansMax = 16;

const recentScans = new Map<string, readonly ScannedLines[]>();

/** Returns a result for each query. */
export function scanLogs(
  cluster: ClusterLogs,
  queries: readonly LogQuery[],
): readonly ScannedLines[] {
  if (queries.length === 0) return [];
  const versions = cluster.logs.flatMap(({ path }) => [path, timesPathOf(path)]).map(versionOf);
  const key = JSON.stringify([versions, cluster.originNs, queries]);
  const scanned = recentScans.get(key) ?? scan(cluster, queries);
  recentScans.set(key, scanned);
  if (recentScans.size > scansMax) recentScans.delete(recentScans.keys().next().value!);
  return scanned;
}

function versionOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return `${path} ${stats?.ino} ${stats?.size} ${stats?.ctimeMs}`;
}

function scan(cluster: ClusterLogs, queries: readonly LogQuery[]): ScannedLines[] {
  const lastLines = queries.map((): LoggedRecord[] => []);
  function* notingLast(): Generator<LoggedRecord> {
    for (const record of logRecordsIn(cluster)) {
      for (const [i, query] of queries.entries())
        if (precedesExit(record, query)) keepIfLast(lastLines[i]!, record);
      yield record;
    }
  }
  const rareLines = rareLinesOfEach(notingLast(), queries, briefLinesMax);
  return rareLines.map((rare, i) => ({ rare, last: lastLines[i]! }));
}

function precedesExit({ node, timeNs }: LoggedRecord, { nodes, startNs, toNs }: LogQuery): boolean {
  return startNs !== undefined && node === nodes[0] && startNs <= timeNs && timeNs <= toNs;
}

/** A node has two logs, so its records do not arrive in the order of their times. */
function keepIfLast(last: LoggedRecord[], record: LoggedRecord): void {
  const index = last.findLastIndex(({ timeNs }) => timeNs <= record.timeNs) + 1;
  last.splice(index, 0, record);
  if (last.length > lastLinesMax) last.shift();
}
