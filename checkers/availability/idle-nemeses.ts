/**
 * Finds idle nemeses: fault injectors none of whose faults took effect. If other faults did, that
 * is only a note, because a stateless service has no disk to hit and a single node has no peers.
 *
 * `vacuity.ts` makes one exception: the run is `unknown` if a real server never wrote to the data
 * folder that a disk fault targets. The server may keep its data elsewhere, out of the fault's
 * reach, so a durability bug would pass. Network faults need no such exception, because nodes can
 * reach each other only through the links that dsp controls.
 */
import { evidenceOf } from '../../src/core/faults/evidence.ts';
import type { FaultMiss } from '../../src/core/faults/fault-effect.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';

export interface IdleNemesis {
  readonly nemesis: string;
  /** The history indexes of the entries that complete the starts of its faults. */
  readonly entries: readonly number[];
  /** Why its last measured fault hit nothing; undefined if none was measured. */
  readonly miss: FaultMiss | undefined;
  /** The reason for its first fault that could not be installed. */
  readonly skippedWhy: string | undefined;
}

/**
 * `starts` are the `start` entries of all nemeses. `missed` has the faults that were installed but
 * hit nothing, by the index of the entry that completes their start.
 */
export function idleNemeses(
  starts: readonly Entry[],
  missed: ReadonlyMap<number, FaultMiss>,
): IdleNemesis[] {
  const completions = starts.filter(({ type }) => type !== 'invoke');
  return [...Map.groupBy(completions, ({ process }) => String(process).replace('nemesis:', ''))]
    .filter(([, results]) => results.every(({ type, index }) => type !== 'ok' || missed.has(index)))
    .map(([nemesis, results]) => ({
      nemesis,
      entries: results.map(({ index }) => index),
      miss: results.map(({ index }) => missed.get(index)).findLast((miss) => miss !== undefined),
      skippedWhy: results
        .map(({ value }) => evidenceOf(value).why)
        .find((why) => why !== undefined),
    }))
    .toSorted((a, b) => (a.nemesis < b.nemesis ? -1 : 1));
}

/** `disk-full and power-loss had no effect: nothing was written to the data folder; check …` */
export const describeIdle = (idle: readonly IdleNemesis[]): string =>
  Array.from(
    Map.groupBy(idle, ({ miss, skippedWhy }) => miss?.why ?? skippedWhy),
    ([why, same]) => {
      const names = same.map(({ nemesis }) => nemesis);
      return why === undefined
        ? `no ${names.join(' or ')} fault is known to have taken effect`
        : `${names.join(' and ')} had no effect: ${why}`;
    },
  ).join('; ');

export const idleNotes = (idle: readonly IdleNemesis[]): Finding[] =>
  idle.map((each) => ({
    type: 'no-effect',
    kind: 'note',
    summary: describeIdle([each]),
    entries: each.entries.slice(0, entriesMax),
    details: { nemesis: each.nemesis },
  }));

const entriesMax = 50;
