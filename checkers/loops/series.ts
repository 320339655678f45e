/** What may repeat in a run, and how much repetition makes a loop. */
import { fields } from '../../src/core/data/fields.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { cleanExit } from '../../src/core/model/node-exit.ts';
import { eventReached, snapshotInstalled } from '../../src/core/model/system-events.ts';
import { isCoveredExit } from '../exit-marks.ts';

/** The `f` of the mark for a new leader or generation. Its value is an `Election`. */
export const electionSeen = 'election-seen';

export interface Election {
  readonly role: string;
  readonly leader: string;
  readonly generation: number;
  /** Just before, a poll of all members found no leader. A handover is too quick for that. */
  readonly wasLeaderless: boolean;
}

interface LoopLimits {
  /** A busy host causes elections and lagging replicas, but no crashes. */
  readonly countMin: number;
  /** A longer pause ends a loop. */
  readonly gapSecondsMax: number;
}

export const loopLimits = {
  'restart-loop': { countMin: 5, gapSecondsMax: 120 },
  'election-loop': { countMin: 8, gapSecondsMax: 30 },
  'snapshot-loop': { countMin: 8, gapSecondsMax: 30 },
  // dsp does not know what these events mean, and many are periodic by design.
  'repeating-event': { countMin: 8, gapSecondsMax: 2 },
} as const satisfies Record<string, LoopLimits>;

export type LoopType = keyof typeof loopLimits;

/** The occurrences of one thing, in order. */
export interface Series {
  readonly type: LoopType;
  /** The same for all nodes: the name of an event, or of a role's elections. */
  readonly name: string;
  /** A node, or for elections a role. */
  readonly subject: string;
  readonly marks: readonly Entry[];
}

type SeriesId = Omit<Series, 'marks'>;

export const keyOf = ({ name, subject }: SeriesId): string => `${name} ${subject}`;

export function seriesIn(entries: readonly Entry[]): Series[] {
  const all = new Map<string, SeriesId & { marks: Entry[] }>();
  for (const entry of entries) {
    const id = idOf(entry);
    if (id === undefined) continue;
    const series = all.get(keyOf(id)) ?? { ...id, marks: [] };
    series.marks.push(entry);
    all.set(keyOf(id), series);
  }
  return [...all.values()];
}

export const isOccurrence = (entry: Entry): boolean => idOf(entry) !== undefined;

function idOf(entry: Entry): SeriesId | undefined {
  if (entry.process !== phaseProcess) return undefined;
  const { node, role, event, how } = fields(entry.value);
  if (entry.f === electionSeen)
    return { type: 'election-loop', name: `elections of ${String(role)}`, subject: String(role) };
  if (entry.f === eventReached) {
    const type = event === snapshotInstalled ? 'snapshot-loop' : 'repeating-event';
    return { type, name: String(event), subject: String(node) };
  }
  // A periodic worker exits with 0 after each round.
  if (!isCoveredExit(entry) || how === cleanExit) return undefined;
  return { type: 'restart-loop', name: 'restarts by the policy', subject: String(node) };
}

/** The median time between the marks; infinite for fewer than two. */
export function periodNsOf(marks: readonly Pick<Entry, 'timeNs'>[]): number {
  const gaps = marks.slice(1).map(({ timeNs }, index) => timeNs - marks[index]!.timeNs);
  return gaps.toSorted((a, b) => a - b)[gaps.length >> 1] ?? Infinity;
}
