/**
 * Saves the messages between nodes around a run's findings, for the report's diagram. This is
 * possible where dsp is the network: in the simulator, and for Maelstrom's nodes.
 *
 * All messages would take far more space than the history, and the relevant moments are only known
 * after the run is judged, so they are kept in memory until then. If there are too many, a
 * simulated run is repeated, which gives the same messages; any other run keeps its first and its
 * last ones.
 */
import type { ProcessId, RecordedHistory } from '../../core/history/entry.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type { HostId } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import { redactRecord } from '../../redaction/records.ts';
import { nsPerMs } from '../../core/time.ts';
import { roleOf, topologyOf } from '../../core/model/topology.ts';
import type { Traced } from '../../core/model/trace.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { describeFrame } from '../../simulator/network/describe-frame.ts';
import type { Delivery } from '../../runtimes/delivery.ts';
import { writeMessages, type StoredMessage } from '../../store/messages.ts';
import { readHistory } from '../../store/read-history.ts';
import type { Definitions } from '../plan/definitions.ts';
import { mayHaveSecrets } from './redaction.ts';
import { simulate } from '../simulate.ts';

/** The time covered before and after each piece of evidence. */
const marginNs = 300 * nsPerMs;
const messagesMax = 50_000;

/** About 50 megabytes: a minute of an ordinary run. */
const deliveriesMax = 100_000;

export interface DeliveryBuffer {
  readonly keep: (delivery: Delivery) => void;
  /** Undefined if there were too many. */
  readonly all: () => readonly Delivery[] | undefined;
}

/**
 * Keeps a run's messages in memory. `isRepeatable` means that the run can be simulated again to get
 * them.
 */
export function bufferDeliveries(isRepeatable: boolean): DeliveryBuffer {
  let buffered: Delivery[] | undefined = [];
  return {
    keep(delivery) {
      if (buffered === undefined) return;
      buffered.push(delivery);
      if (buffered.length !== deliveriesMax) return;
      // The buffer is full: give up if the run can be repeated, or else drop its third quarter.
      buffered = isRepeatable
        ? undefined
        : buffered.toSpliced(deliveriesMax / 2, deliveriesMax / 4);
    },
    all: () => buffered,
  };
}

/**
 * Writes `messages.jsonl` into the run's folder, or nothing if the findings refer to no moment. If
 * `buffered` is undefined, the run is simulated again.
 */
export async function recordMessages(
  folder: string,
  plan: Plan,
  definitions: Definitions,
  findings: readonly Finding[],
  buffered: readonly Delivery[] | undefined,
): Promise<void> {
  if (
    findings.every(({ kind }) => kind === 'note') ||
    (!traitsOf(plan.runtime).isVirtual && buffered?.length === 0)
  )
    return;
  const history = readHistory(folder);
  const originMs = history.header.originNs / nsPerMs;
  const times = evidenceTimes(findings, history);
  if (times.length === 0) return;
  const periods = periodsAround(times);
  const messages: StoredMessage[] = [];
  const { roles } = definitions.systems[plan.system]!;
  const topology = topologyOf(plan);
  // Only the roles of databases have a `stepped` server. Their messages are treated as private.
  const isDatabase = (host: string): boolean =>
    roles[roleOf(topology, host as HostId)?.name ?? '']?.stepped !== undefined;
  const record = ({ sentMs, arrivedMs, ...rest }: Delivery): void => {
    const delivery = {
      ...rest,
      sentMs: sentMs - originMs,
      arrivedMs: arrivedMs === undefined ? undefined : arrivedMs - originMs,
    };
    if (isRelevant(delivery, periods) && messages.length < messagesMax)
      messages.push(messageOf(delivery, isDatabase(delivery.from) || isDatabase(delivery.to)));
  };
  if (buffered === undefined) await simulate(plan, definitions, { onDelivery: record });
  else buffered.forEach(record);
  const sorted = messages.toSorted((a, b) => a.sentNs - b.sentNs);
  writeMessages(folder, mayHaveSecrets(plan) ? redactRecord(sorted) : sorted);
}

/**
 * The times of the entries that the findings refer to, and for an invocation also of its
 * completion, measured from the run's origin. Notes are not evidence.
 */
function evidenceTimes(
  findings: readonly Finding[],
  { header, entries }: RecordedHistory,
): number[] {
  const evidence = findings.filter(({ kind }) => kind !== 'note');
  const cited = new Set(evidence.flatMap((finding) => finding.entries));
  const times = evidence
    .flatMap(({ details }) => (details as { events?: readonly Traced[] } | null)?.events ?? [])
    .map(({ timeNs }) => timeNs - header.originNs);
  // The processes with a cited invocation whose completion is still to come.
  const awaited = new Set<ProcessId>();
  for (const { index, process, type, timeNs } of entries) {
    const isAwaited = awaited.delete(process);
    if (!isAwaited && !cited.has(index)) continue;
    times.push(timeNs);
    if (type === 'invoke') awaited.add(process);
  }
  return times;
}

/**
 * Whether the message was sent in one of the periods. The requests of the controller, which is dsp
 * itself, and their responses are left out.
 */
function isRelevant({ from, to, sentMs }: Delivery, periods: readonly Period[]): boolean {
  if (from === 'controller' || to === 'controller') return false;
  const sentNs = sentMs * nsPerMs;
  return periods.some(({ fromNs, toNs }) => fromNs <= sentNs && sentNs <= toNs);
}

interface Period {
  readonly fromNs: number;
  toNs: number;
}

/** The time around the moments, as few periods: there may be thousands of moments. */
function periodsAround(times: readonly number[]): Period[] {
  const periods: Period[] = [];
  for (const time of times.toSorted((a, b) => a - b)) {
    const last = periods.at(-1);
    if (last !== undefined && time - marginNs <= last.toNs) last.toNs = time + marginNs;
    else periods.push({ fromNs: time - marginNs, toNs: time + marginNs });
  }
  return periods;
}

const messageOf = (
  { from, to, sentMs, arrivedMs, frame }: Delivery,
  isPrivate: boolean,
): StoredMessage => ({
  sentNs: Math.round(sentMs * nsPerMs),
  arrivedNs: arrivedMs === undefined ? null : Math.round(arrivedMs * nsPerMs),
  from: from as HostId,
  to: to as HostId,
  ...describeFrame(frame, isPrivate),
});
