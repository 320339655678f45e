/** Chooses the crashes of the first start from what the run's nodes did, the likeliest first. */
import { allKept } from '../../../core/faults/crash-state.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { FirstStart, FirstStartPoint } from '../../../core/seams/first-start.ts';
import { firstStartId, isPlainState } from '../../../run/sweeps/first-start-marks.ts';

export interface ObservedStart extends FirstStart {
  readonly node: NodeId;
  readonly role: string;
}

export interface PlannedCrash {
  readonly id: string;
  readonly start: ObservedStart;
  readonly point: FirstStartPoint;
  readonly state: string;
  /** From 0, for the crashes that most often find a bug. */
  readonly rank: number;
}

export interface CrashPlan {
  readonly crashes: readonly PlannedCrash[];
  /** The number of crashes that are left out because one of these leaves the same files. */
  readonly equal: number;
}

/** `isNamed` selects the steps that run even if they equal others. */
export function planCrashes(
  starts: readonly ObservedStart[],
  allows: (crash: PlannedCrash) => boolean,
  isNamed: (id: string) => boolean,
): CrashPlan {
  // Members of a role mostly do the same, but a seed and a member that joins it do not.
  const ofRoles = firstOfEach(starts.flatMap(crashesOf), ({ start, id, state }) =>
    [start.role, id, state].join(),
  );
  const ranked = ofRoles.filter(allows).toSorted((a, b) => a.rank - b.rank);
  const crashes = firstOfEach(ranked, (crash) =>
    [crash.start.node, isNamed(crash.id) ? crash.id : '', filesLeftBy(crash)].join(),
  );
  return { crashes, equal: ranked.length - crashes.length };
}

const firstOfEach = <T>(items: readonly T[], keyOf: (item: T) => string): T[] =>
  Array.from(Map.groupBy(items, keyOf).values(), ([first]) => first!);

function filesLeftBy({ point: { changes, states }, state }: PlannedCrash): string {
  const { signature } = states.find(({ name }) => name === state)!;
  return [changes, state, state === allKept ? '' : signature].join();
}

function crashesOf(start: ObservedStart): PlannedCrash[] {
  const moved = start.points.filter(({ call }) => call === 'rename' || call === 'unlink');
  const temporary = new Set(moved.map(({ files }) => files));
  const lastBeforeReady = start.points.findLast(({ isLate }) => !isLate);
  return start.points.flatMap((point) =>
    point.states.map(({ name: state }) => ({
      id: firstStartId(point),
      start,
      point,
      state,
      rank: rankOf(point, state, temporary.has(point.files), point === lastBeforeReady),
    })),
  );
}

/** Most bugs take a file that exists for one that is complete, so empty files come first. */
function rankOf(
  { moment, call, changes }: FirstStartPoint,
  state: string,
  isTemporary: boolean,
  isLast: boolean,
): number {
  const isAfterRename = moment === 'after' && call === 'rename';
  if (state === 'data-lost' && (isAfterRename || isLast)) return 0;
  if (state !== allKept) return isPlainState(state) ? 3 : 4;
  if (moment === 'before' && call === 'write') return isTemporary ? 1 : 0;
  // Before the first change and after the last, a kill interrupts nothing.
  if (changes === 0 || (isLast && call === 'sync')) return 5;
  // A new folder or a probe of write access rarely misleads the next start.
  return call === 'create' || call === 'unlink' ? 3 : 2;
}
