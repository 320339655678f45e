/**
 * Says what dsp had observed of the role of a node that served an operation. Observed events may
 * be late or missing, so this never claims what the node believed at that time.
 */
import { isObserved } from '../../core/model/observed.ts';
import type { Traced } from '../../core/model/trace.ts';
import { only } from '../../core/seams/clue.ts';
import { durationText } from '../../core/text/duration.ts';

/**
 * `last seen as the leader of generation 1; 2 s before, n2 had been seen to lead generation 2`.
 * Undefined if the role is unknown, or changed during the operation. Times are true times.
 */
export function observedRole(
  events: readonly Traced[],
  node: string,
  fromNs: number,
  toNs: number,
): string | undefined {
  const known = events.filter(isObserved).filter(({ timeNs }) => timeNs <= toNs);
  const role = latestRole(known.filter((event) => event.node === node));
  if (role === undefined || role.timeNs > fromNs) return undefined;
  const leader = role.event === 'leader-elected' ? node : role.leader;
  const position = leader === node ? 'the leader of' : `a follower of ${leader} in`;
  const text = `last seen as ${position} generation ${role.generation}`;
  const later = only(known, 'leader-elected').filter(
    ({ generation, timeNs, seen }) =>
      generation > role.generation && timeNs < fromNs && seen!.group === role.seen!.group,
  );
  const [successor] = later;
  if (successor === undefined || later.some((each) => each.node === leader)) return text;
  const since = durationText(fromNs - successor.timeNs);
  return `${text}; ${since} before, ${successor.node} had been seen to lead generation ${successor.generation}`;
}

/** The latest by start and generation, because the line that was read last may be an old one. */
function latestRole(
  ofNode: readonly Traced[],
): Traced<'leader-elected' | 'leader-followed'> | undefined {
  const start = ofNode.reduce((latest, { seen }) => Math.max(latest, seen!.start), 0);
  const changes = only(
    ofNode.filter(({ seen }) => seen!.start === start),
    'leader-elected',
    'leader-followed',
    'leader-stepped-down',
    'leader-missed',
    'generation-entered',
  );
  // Nothing says which of a node's shards served the operation.
  if (new Set(changes.map(({ seen }) => seen!.group)).size > 1) return undefined;
  const highest = changes.reduce((most, { generation }) => Math.max(most, generation), 0);
  const current = changes.filter(({ generation }) => generation === highest);
  const [role] = only(current, 'leader-elected', 'leader-followed');
  const end = role?.event === 'leader-elected' ? 'leader-stepped-down' : 'leader-missed';
  return current.some(({ event }) => event === end) ? undefined : role;
}
