/** Reads what briefs need from the folder of one cluster. Only cited operations are kept. */
import { join } from 'node:path';
import { type Fault, faultTimeline } from '../../core/faults/timeline.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { entryPairsOf, type InvokedAndCompleted } from '../../core/history/operation.ts';
import type { Plan } from '../../core/model/plan.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { redactor } from '../../redaction/current.ts';
import { type LoggedRecord, logRecordsOf } from '../../core/text/log-records.ts';
import { readNodeLogs } from '../../store/node-logs.ts';
import { readHistory } from '../../store/read-history.ts';
import { keepValuesOfTraces } from '../../store/redact-traces.ts';
import { runFiles } from '../../store/run-folder.ts';
import { timedLinesOf } from '../../store/timed-lines.ts';
import { readTraces } from '../../store/traces.ts';

export interface ClusterRecord {
  readonly originNs: number;
  /** The entries of nemeses and phases. */
  readonly marks: readonly Entry[];
  /** Without those that were skipped. */
  readonly faults: readonly Fault[];
  /** By the index of either entry. */
  readonly operations: ReadonlyMap<number, InvokedAndCompleted>;
  /** Sorted by time. */
  readonly elections: readonly SeenElection[];
  readonly logs: readonly LogPath[];
}

export type ClusterLogs = Pick<ClusterRecord, 'logs' | 'originNs'>;

interface SeenElection {
  readonly node: string;
  readonly generation: number;
  readonly timeNs: number;
}

interface LogPath {
  readonly node: string;
  readonly file: string;
  readonly path: string;
}

/** The operations of a liveness violation all failed alike. */
export const citedEntries = ({ kind, entries }: Finding): readonly number[] =>
  entries.slice(0, kind === 'liveness' ? 1 : 6);

/** Throws a data error if the history is missing or damaged. */
export function readClusterRecord(
  folder: string,
  plan: Plan,
  findings: readonly Finding[],
): ClusterRecord {
  const { header, entries } = readHistory(folder);
  keepValuesOfTraces(folder, topologyOf(plan).nodes);
  const { originNs } = header;
  const cited = new Set(findings.flatMap(citedEntries));
  const marks: Entry[] = [];
  function* ofClients(): Generator<Entry> {
    for (const entry of entries)
      if (isClient(entry.process)) yield entry;
      else marks.push(entry);
  }
  const operations = new Map<number, InvokedAndCompleted>();
  for (const [invoke, completion] of entryPairsOf(ofClients())) {
    const indexes = [invoke.index, completion?.index ?? -1].filter((index) => cited.has(index));
    if (indexes.length === 0) continue;
    const operation = [redacted(invoke), completion && redacted(completion)] as const;
    for (const index of indexes) operations.set(index, operation);
  }
  const faults = faultTimeline(marks).filter(({ outcome }) => outcome !== 'skipped');
  const elections = electionsIn(folder, plan, originNs);
  return { originNs, marks, faults, operations, elections, logs: logPathsIn(folder) };
}

/** Values are redacted before they are shortened, which could part a secret from its name. */
const redacted = (entry: Entry): Entry => ({ ...entry, value: redactor().data(entry.value) });

export const logPathsIn = (folder: string): LogPath[] =>
  readNodeLogs(folder).map(({ node, file }) => ({
    node,
    file,
    path: join(folder, runFiles.nodes, node, file),
  }));

const electionsMax = 10_000;

function electionsIn(folder: string, plan: Plan, originNs: number): SeenElection[] {
  const elections = new Map<string, SeenElection>();
  try {
    for (const { node, generation, timeNs } of readTraces(folder, plan, () => {}).remains!.of(
      'leader-elected',
    )) {
      // A log and a status may both report it.
      const key = `${node} ${generation}`;
      if (!elections.has(key)) elections.set(key, { node, generation, timeNs: timeNs - originNs });
      if (elections.size >= electionsMax) break;
    }
  } catch {
    // The page has a notice about a damaged trace. The elections before the damage still hold.
  }
  return [...elections.values()].toSorted((a, b) => a.timeNs - b.timeNs);
}

/** File after file, with times from the run's origin. */
export function* logRecordsIn({ logs, originNs }: ClusterLogs): Generator<LoggedRecord> {
  for (const { node, path } of logs)
    yield* logRecordsOf(
      timedLinesOf(path).map(({ timeNs, end, text }) => ({
        end,
        node,
        text,
        timeNs: timeNs - originNs,
      })),
    );
}

/** `line` counts from 1. */
export function timeOfLogLine(
  { logs, originNs }: ClusterRecord,
  node: string,
  file: unknown,
  line: number,
): number | undefined {
  const log = logs.find((each) => each.node === node && each.file === file);
  const found = log && timedLinesOf(log.path).find((_, index) => index === line - 1);
  return found && Number.isFinite(found.timeNs) ? found.timeNs - originNs : undefined;
}
