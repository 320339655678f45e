/** Builds histories in which things repeat. Times are in seconds. */
import type { Entry } from '../../src/core/history/entry.ts';
import { eventReached } from '../../src/core/model/system-events.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { historyOf, type RecordedEntry } from '../check-history.ts';
import { nodeExited } from '../exit-marks.ts';
import { electionSeen } from './series.ts';

export type Timed = readonly [seconds: number, entry: RecordedEntry];

const mark = (f: string, value: unknown): RecordedEntry => ({
  process: 'phase',
  type: 'info',
  f,
  value,
});

export const crash = (how = 'signal SIGSEGV'): RecordedEntry =>
  mark(nodeExited, { node: 'n2', how, outcome: 'restarted' });

export const election = (wasLeaderless: boolean): RecordedEntry =>
  mark(electionSeen, { role: 'node', leader: 'n1', generation: 2, wasLeaderless });

export const event = (name: string, node = 'n2'): RecordedEntry =>
  mark(eventReached, { event: name, node });

export const every = (
  seconds: number,
  [from, to]: readonly [number, number],
  entry: RecordedEntry,
): Timed[] =>
  Array.from({ length: Math.ceil((to - from) / seconds) }, (_, n) => [from + n * seconds, entry]);

/** A client succeeds as soon as it has healed. */
export function fault(family: string, from: number, to: number, value: unknown = null): Timed[] {
  const pair = (at: number, process: Entry['process'], f: string): Timed[] => [
    [at, { process, type: 'invoke', f, value }],
    [at, { process, type: 'ok', f, value }],
  ];
  const nemesis = `nemesis:${family}` as const;
  return [...pair(from, nemesis, 'start'), ...pair(to, nemesis, 'stop'), ...pair(to, 0, 'read')];
}

/** The load begins at second 0. */
export const runOf = (entries: readonly Timed[]): readonly Entry[] =>
  historyOf(
    [[0, mark('load', {})] as const, ...entries]
      .toSorted(([a], [b]) => a - b)
      .map(([seconds, entry]) => Object.assign({ timeNs: seconds * nsPerSecond }, entry)),
  ).entries;
