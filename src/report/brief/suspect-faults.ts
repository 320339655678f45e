/**
 * Chooses the few faults that a brief tells of. The last one is often not enough: a node that is
 * killed before a sync may restart and serve that data, and lose it in a power loss much later.
 */
import { fields } from '../../core/data/fields.ts';
import { type Fault, tookEffectNs } from '../../core/faults/timeline.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { stepSpans } from '../../core/history/sweep-spans.ts';
import { nsPerMs } from '../../core/time.ts';
import type { ClusterRecord } from './cluster-record.ts';
import type { Symptom } from './symptom.ts';
import { effectsIn } from '../../core/faults/fault-effect.ts';
import { spanOfFinding } from '../../core/findings/finding-span.ts';

const faultsMax = 6;
/** Faults that are only nearby fill the list up to this length. */
const filledLength = 3;

/** The likeliest first. */
export function suspectFaults(finding: Finding, symptom: Symptom, cluster: ClusterRecord): Fault[] {
  const earlier = faultsBefore(symptom, cluster);
  const latestFirst = earlier.toReversed();
  const named = (finding.disks?.faults ?? []).flatMap(({ entry }) =>
    earlier.filter(({ start }) => start.invoke.index === entry),
  );
  const activeAt = (timeNs: number): Fault[] =>
    latestFirst.filter((fault) => tookEffectNs(fault) <= timeNs && timeNs < endOf(fault));
  const span = spanOfFinding(finding, stepSpans(cluster.marks));
  const inStep = latestFirst.filter(({ start }) => span && start.invoke.index >= span.from);
  const between = earlier.filter((fault) => endOf(fault) > symptom.fromNs);
  const lastCrash = latestFirst
    .filter((fault) => symptom.nodes.some((node) => crashes(fault, node)))
    .slice(0, 1);
  const likely = new Set([
    ...named,
    ...named
      .slice(0, 1)
      .flatMap((loss) => killsBeforeSync(loss, earlier).concat(activeAt(faultTimeNs(loss)))),
    ...symptom.events.toReversed().flatMap(({ timeNs }) => activeAt(timeNs)),
    // A step at a point crashes once in each state, and the node has survived the earlier ones.
    ...(inStep.some(({ evidence }) => evidence.point) ? inStep.slice(0, filledLength) : inStep),
    ...between.slice(0, 1),
  ]);
  // The repair of an earlier loss may have left the file in a state that the last one exposed.
  const files = new Set(named.slice(0, 1).flatMap(damagedFiles));
  const ofSameFile = latestFirst.filter((fault) =>
    damagedFiles(fault).some((file) => files.has(file)),
  );
  const nearby = span ? [] : latestFirst;
  for (const fault of [
    ...latestFirst.slice(0, 1),
    ...lastCrash,
    ...between,
    ...ofSameFile,
    ...nearby,
  ])
    if (likely.size < filledLength) likely.add(fault);
  return [...likely].slice(0, faultsMax);
}

/** A fault may end a node before it is confirmed, so most count from their invocation. */
export const faultsBefore = ({ toNs }: Symptom, { faults }: ClusterRecord): Fault[] =>
  faults.filter(
    (fault) => (fault.evidence.point ? tookEffectNs(fault) : fault.start.invoke.timeNs) <= toNs,
  );

const endOf = ({ healedNs, next }: Fault): number =>
  Math.min(healedNs, next?.completion?.timeNs ?? Infinity);

export const crashes = ({ evidence }: Fault, node: string): boolean =>
  evidence.after?.[node] === 'dead';

/** A crash is listed at its confirmation, so that it follows the last write that it let through. */
export const faultTimeNs = (fault: Fault): number =>
  /^(kill|power-loss)$/.test(fault.family)
    ? (fault.start.completion ?? fault.start.invoke).timeNs
    : tookEffectNs(fault);

/** What the fault did, by node. */
export const effectsOfFault = ({ start }: Fault): Record<string, unknown> =>
  effectsIn(start.completion?.value);

const damagedFiles = (fault: Fault): string[] =>
  Object.entries(effectsOfFault(fault)).flatMap(([node, effect]) =>
    [fields(effect)['changes'] ?? []]
      .flat()
      .map((change) => `${node} ${String(fields(change)['file'])}`),
  );

/** The kills that came between a write and the power loss that undid it. */
const killsBeforeSync = (loss: Fault, faults: readonly Fault[]): Fault[] =>
  Object.entries(effectsOfFault(loss)).flatMap(
    ([node, damage]) => killAfterWrite(loss, node, fields(damage)['ageMsMax'], faults) ?? [],
  );

/** The first crash of the node since a write that was `ageMs` old at `loss`. */
export function killAfterWrite(
  loss: Fault,
  node: string,
  ageMs: unknown,
  faults: readonly Fault[],
): Fault | undefined {
  const writtenNs = faultTimeNs(loss) - Number(ageMs) * nsPerMs;
  // A dead node writes nothing, so any write before its restart came before the crash.
  return faults.find(
    (fault) =>
      crashes(fault, node) &&
      fault.start.invoke.index < loss.start.invoke.index &&
      writtenNs < Math.min(fault.next?.invoke.timeNs ?? Infinity, loss.start.invoke.timeNs),
  );
}
