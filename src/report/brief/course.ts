/** Puts the suspect faults, the elections and exits among them, and the symptom in order. */
import type { Fault } from '../../core/faults/timeline.ts';
import { spanOfFinding } from '../../core/findings/finding-span.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { stepSpans } from '../../core/history/sweep-spans.ts';
import type { ClusterRecord } from './cluster-record.ts';
import { faultSentence } from './fault-words.ts';
import type { BriefEvent } from './model.ts';
import { faultsBefore, faultTimeNs } from './suspect-faults.ts';
import { exitInWords, type Symptom } from './symptom.ts';
import { purposeNotes } from './step-purposes.ts';

const electionsMax = 3;
const exitsMax = 2;

export function courseOfEvents(
  symptom: Symptom,
  suspects: readonly Fault[],
  { elections, marks }: ClusterRecord,
): BriefEvent[] {
  const { toNs } = symptom;
  const fromNs = Math.min(symptom.fromNs, ...suspects.map(faultTimeNs));
  const isInPeriod = ({ timeNs }: { timeNs: number }): boolean =>
    fromNs <= timeNs && timeNs <= toNs;
  // The faults of a staged partition name no leader, so the one before them is listed too.
  const incumbent = suspects.some(({ evidence }) => evidence.isStaged)
    ? elections.filter(({ timeNs }) => timeNs < fromNs).slice(-1)
    : [];
  const exits = marks.filter(
    (mark) => mark.f === 'node-exited' && mark !== symptom.exit && isInPeriod(mark),
  );
  return [
    ...suspects.map((fault): BriefEvent => ({
      timeNs: Math.min(faultTimeNs(fault), toNs),
      kind: 'fault',
      text: faultSentence(fault, toNs),
    })),
    ...[...incumbent, ...elections.filter(isInPeriod).slice(-electionsMax)].map(
      ({ node, generation, timeNs }): BriefEvent => ({
        timeNs,
        kind: 'election',
        text: `${node} is seen as the leader of term ${generation}.`,
      }),
    ),
    ...exits
      .slice(0, exitsMax)
      .map((exit): BriefEvent => ({ timeNs: exit.timeNs, kind: 'fault', text: exitInWords(exit) })),
    ...symptom.events,
  ].toSorted((a, b) => a.timeNs - b.timeNs);
}

export function courseNotes(
  finding: Finding,
  symptom: Symptom,
  suspects: readonly Fault[],
  cluster: ClusterRecord,
): string[] {
  const { length } = faultsBefore(symptom, cluster);
  if (length === 0) return ['No crash, partition or other planned fault came before this.'];
  const ended = spanOfFinding(finding, stepSpans(cluster.marks))?.ended;
  const observed = ended?.observed ?? ended?.missed;
  return [
    ...purposeNotes(finding.step),
    ...(typeof observed === 'string' ? [`The test observed: ${observed}.`] : []),
    ...(length > suspects.length
      ? [`Of ${length} faults up to then, only the likeliest causes are listed.`]
      : []),
  ];
}
