/**
 * Derives periods of leadership from events that dsp observed from outside. These arrive late and
 * out of order, so they are matched by the node's start and by generation, not by time:
 *
 *   1.0 s  status: n1 leads generation 4
 *   1.2 s  log:    n1 stepped down in generation 2     (does not end generation 4)
 */
import type { Traced } from '../core/model/trace.ts';
import { markOfTraceEvent } from './marks.ts';
import { toUs } from './micros.ts';
import type { Leadership } from './node-model.ts';
import type { Observed } from '../core/model/observed.ts';

type Election = Observed<'leader-elected'>;

export interface NodeDeath {
  readonly node: string;
  readonly timeUs: number;
}

/** `events` are distinct `leaderEvents`. Both lists are sorted by time. */
export function observedLeaders(
  events: readonly Observed[],
  deaths: readonly NodeDeath[],
  originNs: number,
  runEndUs: number,
): Leadership[] {
  const usOf = (event: Traced | undefined): number =>
    event === undefined ? Infinity : toUs(event.timeNs - originNs);
  const starts = events.filter(({ event }) => event === 'started');
  const processEndUs = ({ node, seen }: Election): number => {
    const aliveUs = toUs(seen.sinceNs - originNs);
    const death = deaths.find((each) => each.node === node && each.timeUs > aliveUs);
    const restart = starts.find((each) => each.node === node && each.seen.start > seen.start);
    return Math.min(death?.timeUs ?? Infinity, usOf(restart), runEndUs);
  };
  const groups = Map.groupBy(
    events.filter(({ event }) => event !== 'started'),
    ({ seen }) => seen.group,
  );
  return [...groups.values()].flatMap((group) => {
    const elections = group.filter((each): each is Election => each.event === 'leader-elected');
    const byProcess = Map.groupBy(group, processOf);
    // If only elections are reported, every leader would seem to stay until its process ends.
    const reportsEnds = elections.length < group.length;
    return elections.map((election): Leadership => {
      const candidates = reportsEnds ? byProcess.get(processOf(election))! : elections;
      const end = candidates.find((event) => ends(election, event));
      const endUs = Math.min(usOf(end), processEndUs(election));
      const { node, description, timeUs } = markOfTraceEvent(election, originNs);
      // A line may be read after the leadership that it announces is known to be over.
      const startUs = Math.min(timeUs, endUs);
      return { node, description, generation: election.generation, startUs, endUs, observed: true };
    });
  });
}

const processOf = ({ node, seen }: Observed): string => `${node} ${seen.start}`;

function ends(election: Election, event: Observed): boolean {
  if (!('generation' in event) || event.generation < election.generation) return false;
  if (event.generation > election.generation) return true;
  const isResignation =
    event.event === 'leader-stepped-down' ||
    (event.event === 'leader-followed' && event.leader !== event.node);
  return isResignation && event.timeNs >= election.timeNs;
}
