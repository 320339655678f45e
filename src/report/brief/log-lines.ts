/** Selects a brief's log lines: the rare ones, and the last ones of a node that exited. */
import type { Fault } from '../../core/faults/timeline.ts';
import { isRepeat } from '../../core/findings/story-repeats.ts';
import { isNemesis } from '../../core/history/entry.ts';
import { redactor } from '../../redaction/current.ts';
import { compactRecord, type LoggedRecord } from '../../core/text/log-records.ts';
import { grouped } from '../../core/text/numbers.ts';
import type { RareLine } from '../../core/text/rare-lines.ts';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';
import type { ClusterRecord } from './cluster-record.ts';
import { briefLinesMax, type LogQuery, type ScannedLines } from './log-scan.ts';
import type { BriefLogLine } from './model.ts';
import { crashes, faultsBefore, faultTimeNs } from './suspect-faults.ts';
import type { Symptom } from './symptom.ts';
import { fields } from '../../core/data/fields.ts';
import { evidenceOf } from '../../core/faults/evidence.ts';

/** What a node was doing when a fault hit it may matter as much as its recovery. */
const leadNs = 0.5 * nsPerSecond;
/** Logs are stamped at intervals, so a line may seem later than what followed it. */
const stampDelayNs = { usual: 30 * nsPerMs, max: 250 * nsPerMs };

/** `suspects` begin with the likeliest. */
export function logQueryOf(
  symptom: Symptom,
  suspects: readonly Fault[],
  cluster: ClusterRecord,
): LogQuery {
  const timesNs = [...suspects.map(faultTimeNs), symptom.fromNs].map((each) => each - leadNs);
  return {
    nodes: symptom.nodes,
    fromNs: Math.min(...timesNs),
    causeNs: timesNs[0]!,
    toNs: endOfLines(symptom, cluster),
    startNs: symptom.exit ? lastStartNs(symptom, cluster) + stampDelayNs.usual : undefined,
  };
}

/** The most relevant first. Each occurs once, and none only repeats the finding's `summary`. */
export function briefLogLines(
  { rare, last }: ScannedLines,
  cluster: ClusterRecord,
  summary: string,
): BriefLogLine[] {
  const lines = [
    ...last.map((record) => lineOf(record, 'just before its exit')),
    ...rare
      .filter((line) => !last.some(({ text }) => text === line.text))
      .map((line) => lineOf(line, frequencyOf(line, cluster))),
  ];
  return lines
    .filter(
      (line) => line === lines.find(({ node, text }) => node === line.node && text === line.text),
    )
    .filter(({ text }) => !isRepeat(text, summary))
    .slice(0, briefLinesMax);
}

/** A time between the last start of the symptom's node and the end of the one before it. */
function lastStartNs(symptom: Symptom, cluster: ClusterRecord): number {
  const node = symptom.nodes[0] ?? '';
  const timesNs = faultsBefore(symptom, cluster).flatMap((fault) => {
    const { next } = fault;
    const isRestart = next && fields(evidenceOf(next.completion?.value)['before'])[node] === 'dead';
    return [crashes(fault, node) ? faultTimeNs(fault) : 0, isRestart ? next.invoke.timeNs : 0];
  });
  return timesNs.filter((each) => each < symptom.toNs).reduce((a, b) => Math.max(a, b), 0);
}

/** Ends before the next step of a nemesis, which may start the node again on the same log. */
function endOfLines({ toNs }: Symptom, { marks }: ClusterRecord): number {
  const next = marks.find(
    ({ timeNs, process, type }) => timeNs > toNs && isNemesis(process) && type === 'invoke',
  );
  return Math.min(toNs + stampDelayNs.max, (next?.timeNs ?? Infinity) + stampDelayNs.usual);
}

function frequencyOf({ count, nodes, node }: RareLine, { logs }: ClusterRecord): string {
  if (count === 1) return 'once';
  const isOnlyThere = nodes.length === 1 && logs.some((log) => log.node !== node);
  return `${grouped(count)} times${isOnlyThere ? `, only ${node}` : ''}`;
}

/** Redaction comes first, because it knows the forms in which servers write their lines. */
const lineOf = (record: LoggedRecord, remark: string): BriefLogLine => ({
  timeNs: record.timeNs,
  end: record.end ?? 0,
  node: record.node,
  text: compactRecord({ ...record, text: redactor().text(record.text) }),
  remark,
});
