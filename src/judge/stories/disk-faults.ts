/** Reads the crashes and the faults of disks from a history, which may be old or damaged. */
import { fields } from '../../core/data/fields.ts';
import { present } from '../../core/data/present.ts';
import { effectsIn, effectText } from '../../core/faults/fault-effect.ts';
import { nemesisTraitsOf } from '../../core/faults/nemesis-traits.ts';
import { type Fault, faultTimeline } from '../../core/faults/timeline.ts';
import type { AffectedDisk, ChangedRange, DiskFault } from '../../core/findings/disk-evidence.ts';
import type { Entry } from '../../core/history/entry.ts';
import { spanAt, stepSpans } from '../../core/history/sweep-spans.ts';

/** In the order of their completions. Empty unless the run has disk faults or sweeps a cluster. */
export function diskFaultsIn(marks: readonly Entry[]): DiskFault[] {
  const spans = stepSpans(marks);
  const faults = faultTimeline(marks).filter(
    ({ family, outcome, start }) =>
      nemesisTraitsOf(family).disk !== undefined &&
      outcome !== 'skipped' &&
      start.completion !== undefined,
  );
  const isAboutDisks =
    spans.some(({ group }) => group !== undefined) ||
    faults.some(({ family }) => nemesisTraitsOf(family).disk !== 'kept');
  if (!isAboutDisks) return [];
  return faults
    .map((fault) => diskFaultOf(fault, spanAt(spans, fault.start.invoke.index)?.id))
    .filter(({ nodes }) => nodes.length > 0)
    .toSorted((a, b) => a.toNs - b.toNs);
}

function diskFaultOf(
  { family, evidence, start, healedNs }: Fault,
  step: string | undefined,
): DiskFault {
  const { after = {}, reachedBy = [], point, crash, call, at } = evidence;
  const effects = effectsIn(start.completion?.value);
  const damaged = Object.keys(effects).filter((node) => effects[node] !== after[node]);
  // `after` may also list nodes that the fault has only started or stopped.
  const hit = [...new Set([...reachedBy, ...damaged])];
  // A kill records no loss, and so no state for each node.
  const ofKill = present({ state: crash === 'kill' ? evidence.state : undefined });
  const nodes = (hit.length > 0 ? hit : Object.keys(after)).map((node) =>
    Object.assign(affectedDisk(node, after[node] === 'dead', effects[node]), ofKill),
  );
  const isLasting = nemesisTraitsOf(family).disk === 'failing';
  return {
    entry: start.invoke.index,
    fromNs: start.invoke.timeNs,
    toNs: start.completion!.timeNs,
    ...(fields(start.invoke.value)['during'] === 'start' && { isInRecovery: true }),
    ...(isLasting && { healedNs: Math.min(healedNs, Number.MAX_SAFE_INTEGER) }),
    fault: specialNameOf(start.invoke.value, at) ?? stringIn(crash) ?? family,
    ...present({ step, at: stringIn(at), point: typeof call === 'string' ? `at ${call}` : point }),
    nodes,
  };
}

function specialNameOf(request: unknown, at: unknown): string | undefined {
  const { during, disk } = fields(request);
  if (disk === 'empty') return 'disk-loss';
  // A shutdown that was to lead to a point has happened even if it did not get there.
  return at === undefined && during === 'stop' ? 'restart' : undefined;
}

/** `effect` is what the history records of the fault at this node. */
export function affectedDisk(node: string, isDown: boolean, effect: unknown): AffectedDisk {
  const { state, model, changes, changesLeftOut } = fields(effect);
  if (!Array.isArray(changes)) return { node, isDown, ...present({ effect: effectText(effect) }) };
  return {
    node,
    isDown,
    ...present({ state: stringIn(state), model: stringIn(model) }),
    changes: changes.flatMap((change) => changeIn(change) ?? []),
    ...present({ changesLeftOut: countIn(changesLeftOut) }),
  };
}

function changeIn(value: unknown): ChangedRange | undefined {
  const { file, kind, start, end, ageMs } = fields(value);
  if (typeof file !== 'string' || typeof kind !== 'string') return undefined;
  const age = typeof ageMs === 'number' && ageMs >= 0 ? ageMs : undefined;
  return { file, kind, ...present({ start: countIn(start), end: countIn(end), ageMs: age }) };
}

const stringIn = (value: unknown): string | undefined =>
  typeof value === 'string' ? value : undefined;

const countIn = (value: unknown): number | undefined =>
  Number.isSafeInteger(value) && Number(value) >= 0 ? Number(value) : undefined;
