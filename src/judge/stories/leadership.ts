/**
 * Finds in the traces which node served an operation, and which node it believed to be the leader.
 */
import { durationText } from '../../core/text/duration.ts';
import { only } from '../../core/seams/clue.ts';
import { firstWhere } from '../../core/data/sorted.ts';
import type { Traced } from '../../core/model/trace.ts';
import type { CompletedCall } from './occurrence.ts';
import { observedRole } from './observed-role.ts';
import { isObserved } from '../../core/model/observed.ts';

export const roleEvents = [
  'started',
  'leader-elected',
  'leader-followed',
  'leader-missed',
  'leader-stepped-down',
] as const;

type RoleEvent = Traced<(typeof roleEvents)[number]>;

interface Leadership {
  /** The node itself, or the one that it followed. */
  readonly leader: string;
  /** The first election of another node in a later generation, if it preceded the operation. */
  readonly successor: Traced<'leader-elected'> | undefined;
}

/** `Client 7 asked n3, served by n5, which no longer led; n2 had been elected 0.28 s before.` */
export function servingNodeStory(
  call: CompletedCall,
  events: readonly Traced[],
  originNs: number,
): string[] {
  const { invoke, completion } = call;
  // Up to three nodes take part: the client began at `firstTarget`, got its response from
  // `reached`, and that may have forwarded the response of the leader, `servedBy`.
  const reached = completion.node ?? invoke.node;
  if (reached === undefined) return [];
  const servedBy = relayedFrom(call, events, originNs) ?? reached;
  const firstTarget = invoke.node ?? reached;
  const tried =
    reached === firstTarget || reached === servedBy
      ? firstTarget
      : `${firstTarget} and then ${reached}`;
  const intro = `Client ${invoke.process} asked ${tried}${tried === servedBy ? '' : `, served by ${servedBy}`}`;
  const fromNs = originNs + invoke.timeNs;
  const toNs = originNs + completion.timeNs;
  const observed = observedRole(events, servedBy, fromNs, toNs);
  if (observed !== undefined) return [`${intro}, ${observed}.`];
  const exact = only(events, ...roleEvents).filter((event) => !isObserved(event));
  const leadership = leadershipAt(exact, servedBy, fromNs, toNs);
  if (leadership === undefined) return [`${intro}.`];
  const { leader, successor } = leadership;
  if (successor === undefined)
    return [
      `${intro}, which ${leader === servedBy ? 'acted as the leader' : `followed ${leader}`}.`,
    ];
  const belief = leader === servedBy ? 'no longer led' : `still believed that ${leader} led`;
  const election = `${successor.node} had been elected ${durationText(fromNs - successor.timeNs)} before`;
  return [`${intro}, which ${belief}; ${election}.`];
}

/**
 * The leader whose reply the client's node forwarded during the call, if any. A traced request
 * belongs to this client if its id contains `/CLIENT@`. `originNs` converts the history's times to
 * those of the traces.
 */
export function relayedFrom(
  { invoke, completion }: CompletedCall,
  events: readonly Traced[],
  originNs: number,
): string | undefined {
  const indexAfter = (timeNs: number) =>
    firstWhere(0, events.length, (i) => events[i]!.timeNs > originNs + timeNs);
  return only(
    events.slice(indexAfter(invoke.timeNs), indexAfter(completion.timeNs)),
    'answer-relayed',
  ).findLast(
    ({ node, request, seen }) =>
      !seen && node === completion.node && request.includes(`/${invoke.process}@`),
  )?.leader;
}

/** Undefined unless `node` believed in one leader from `fromNs` to `toNs`, in true time. */
function leadershipAt(
  events: readonly RoleEvent[],
  node: string,
  fromNs: number,
  toNs: number,
): Leadership | undefined {
  // The node's belief is its last event about leadership, unless that came during the operation.
  const last = events.findLast((each) => each.node === node && each.timeNs <= toNs);
  if (last === undefined || last.timeNs > fromNs) return undefined;
  if (last.event !== 'leader-elected' && last.event !== 'leader-followed') return undefined;
  const leader = last.event === 'leader-elected' ? node : last.leader;
  const later = events
    .filter((each) => each.event === 'leader-elected')
    .filter(({ generation, timeNs }) => generation > last.generation && timeNs < fromNs);
  const isReelected = later.some((each) => each.node === leader);
  return { leader, successor: isReelected ? undefined : later[0] };
}
