/**
 * For each invariant of a pattern that a user can declare, the events that just break it and those
 * that just keep it. `proofs.test.ts` has the gaps in a log that excuse a conflict.
 */
import { describe, expect, test } from 'vitest';
import { observedInvariantsOf, patternNames } from '../../nodes/patterns/registry.ts';
import { event } from '../../nodes/patterns/trace.fixture.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { nsPerSecond, type TrueTimeNs } from '../../src/core/time.ts';
import { judge, start, type Step, via } from './observed.fixture.ts';

interface Cell {
  readonly breaks: readonly Step[];
  readonly keeps: readonly Step[];
}

/** Two logs that differ in one value. */
const cell = <const Value>(breaks: Value, keeps: Value, log: (value: Value) => Step[]): Cell => ({
  breaks: log(breaks),
  keeps: log(keeps),
});

const [n1, n2, n3] = ['n1', 'n2', 'n3'] as [NodeId, NodeId, NodeId];
const promises = (name: string) => event(n1, 'invariant-promised', { name });
const flushes = event(n1, 'output-flushed', { stream: 'stdout', lagMsMax: 0 });
const leads = (node: NodeId, generation: number) => event(node, 'leader-elected', { generation });
const enters = (node: NodeId, generation: number) =>
  event(node, 'generation-entered', { generation });
const follows = (node: NodeId, leader: NodeId) =>
  event(node, 'leader-followed', { generation: 4, leader });
const commits = (mark: number) => event(n1, 'high-water-mark-moved', { mark, generation: 4 });
const appends = (node: NodeId, index: number) =>
  event(node, 'entry-appended', { index, generation: 4 });
const applies = (node: NodeId, digest: string) =>
  event(node, 'entry-applied', { index: 7, generation: 4, digest });
const snapshots = (node: NodeId, digest: string) =>
  event(node, 'snapshot-durable', { index: 7, generation: 4, digest });
const uses = (node: NodeId, change: number, place = 'p') =>
  event(node, 'key-used', { key: 'k', place, partition: 'p', change });
const accepts = (node: NodeId, ballot: number, value: string) =>
  event(node, 'value-accepted', { slot: 1, ballot, value });
const learns = (node: NodeId, value: string) => event(node, 'value-chosen', { slot: 1, value });
const ends = (node: NodeId, transaction: string, as = 'committed') =>
  event(node, 'transaction-ended', { transaction, as });
const gives = (time: number) => event(n1, 'time-given', { time, received: 0 });
const connects = event(n1, 'peer-connected', { peer: n2 });
const revokes = event(n1, 'lease-revoked', { lease: 'l', token: 1 });
const voters = event(n1, 'voters-counted', { voters: 3 });
/** The wait has begun after the first eight events. */
const expires = via(
  { sinceNs: (8 * 60 * nsPerSecond) as TrueTimeNs },
  event(n1, 'wait-expired', {}),
);

const cells: Readonly<Record<string, Cell>> = {
  'segments-are-contiguous': cell(9, 8, (first) => [
    event(n1, 'segment-begun', { base: first, first, last: 7 }),
  ]),
  'discarded-entries-are-covered': cell(9, 8, (first) => [
    snapshots(n1, 'a'),
    event(n1, 'segments-discarded', { first }),
  ]),
  'snapshots-agree': cell('b', 'a', (digest) => [snapshots(n1, 'a'), snapshots(n2, digest)]),
  'committed-entries-agree': cell('b', 'a', (digest) => [applies(n1, 'a'), applies(n2, digest)]),
  'replica-states-agree': cell('b', 'a', (digest) => [
    ...[n1, n2].map((node) => event(node, 'state-digested', { index: 7, digest: 'a', scope: '' })),
    event(n3, 'state-digested', { index: 7, digest, scope: '' }),
  ]),
  'high-water-mark-never-goes-back': cell(6, 7, (mark) => [commits(7), commits(mark)]),
  'committed-entries-stay': cell(7, 8, (index) => [commits(7), event(n1, 'suffix-cut', { index })]),
  'one-leader-per-generation': cell(4, 5, (generation) => [leads(n1, 4), leads(n2, generation)]),
  'followers-name-one-leader': cell(n2, n1, (leader) => [leads(n1, 4), follows(n3, leader)]),
  'leaders-hold-committed-entries': cell(6, 7, (lastIndex) => [
    event(n1, 'election-started', { generation: 4, lastIndex: 3, lastGeneration: 2 }),
    leads(n1, 4),
    commits(7),
    event(n2, 'election-started', { generation: 5, lastIndex, lastGeneration: 4 }),
    leads(n2, 5),
  ]),
  'followed-leaders-stay': cell(3, 4, (generation) => [
    promises('followed-leaders-stay'),
    ...[n2, n3].map((node) => follows(node, n1)),
    event(n2, 'leader-missed', { generation }),
    ...[n2, n3].map((node) => enters(node, 5)),
  ]),
  'generation-never-goes-back': cell(4, 5, (generation) => [
    leads(n1, 5),
    start(n1),
    enters(n1, generation),
  ]),
  'one-vote-per-generation': cell(5, 6, (generation) => [
    event(n3, 'vote-granted', { generation: 5, to: n1 }),
    event(n3, 'vote-granted', { generation, to: n2 }),
  ]),
  'applied-entries-are-on-a-majority': cell(6, 7, (index) => [
    voters,
    ...[n2, n3].map((node) => enters(node, 3)),
    ...[n1, n2].map((node) => enters(node, 4)),
    appends(n1, 7),
    appends(n2, index),
    applies(n1, 'a'),
    ...[n2, n3].map((node) => enters(node, 5)),
  ]),
  'updates-run-alone': cell(1, 0, (unfinished) => [
    event(n1, 'update-begun', { update: 2, previous: 1, unfinished }),
  ]),
  'updates-keep-their-turn': cell(3, 2, (update) => [
    event(n1, 'update-begun', { update, previous: 1, unfinished: 0 }),
  ]),
  'update-queues-are-bounded': cell(6, 5, (count) => [
    event(n1, 'updates-waiting', { count, limit: 5 }),
  ]),
  'answered-once': cell(7, 8, (index) => [
    event(n1, 'request-answered', { request: 'r', index: 7 }),
    event(n1, 'request-answered', { request: 'r', index }),
  ]),
  'one-connection-to-each-peer': cell(n3, n2, (peer) => [
    connects,
    event(n1, 'peer-disconnected', { peer }),
    connects,
  ]),
  'appends-arrive-in-order': cell(3, 2, (append) => [
    event(n1, 'append-received', { peer: n2, generation: 4, append, previous: 1 }),
  ]),
  'requests-in-flight-are-bounded': cell(6, 5, (count) => [
    event(n1, 'requests-in-flight', { peer: n2, count, limit: 5 }),
  ]),
  'leases-last-their-time': cell(749, 750, (clockMs) => [
    event(n1, 'lease-timer-set', { lease: 'l', durationMs: 1000, clockMs: 0 }),
    event(n1, 'lease-timer-fired', { lease: 'l', clockMs }),
  ]),
  'revoked-leases-stay-revoked': cell(1, 2, (token) => [
    revokes,
    event(n1, 'lease-renewed', { lease: 'l', token, renewal: 1, durationMs: 9 }),
  ]),
  'one-holder': cell(n1, n2, (node) => [
    flushes,
    ...[n1, n2].map((each) => event(each, 'lock-acquired', {})),
    event(node, 'lock-used', {}),
    event(node, 'lock-used', {}),
  ]),
  'times-follow-causes': cell(7, 8, (time) => [gives(7), gives(time)]),
  'times-come-from-dates': cell(12, 11, (last) =>
    [10, last].flatMap((time) => [gives(time), event(n1, 'dated-time-given', { time, date: 10 })]),
  ),
  'told-times-are-over': cell(1, 0, (leftMs) => [event(n1, 'time-told', { time: 7, leftMs })]),
  'counters-never-go-back': cell(6, 7, (last) =>
    [7, last].map((version) => event(n1, 'version-assigned', { version })),
  ),
  'versions-never-go-back': cell(6, 7, (last) =>
    [7, last].map((version) => event(n1, 'entry-known', { owner: n2, key: 'k', version })),
  ),
  'fan-out-kept': cell(3, 2, (digests) => [event(n1, 'gossip-round', { digests, fanOut: 2 })]),
  'transactions-end-alike': cell('aborted', 'committed', (as) => [
    ends(n1, 't'),
    ends(n2, 't', as),
  ]),
  'yes-votes-end': cell(n2, n1, (node) => [
    flushes,
    event(n1, 'yes-voted', { transaction: 's' }),
    ends(n1, 's'),
    event(n1, 'yes-voted', { transaction: 't' }),
    ends(node, 't'),
    flushes,
    ...expires,
  ]),
  'one-partition-owner': cell(2, 3, (change) => [uses(n1, 2), uses(n2, change)]),
  'old-owners-stop': cell([n1, 1], [n2, 2], ([node, change]) => [
    flushes,
    uses(n1, 1),
    uses(n2, 2),
    uses(node, change),
    uses(node, change),
  ]),
  'keys-keep-their-partition': cell('q', 'p', (place) => [uses(n1, 1), uses(n2, 2, place)]),
  'joins-move-their-share': cell(4, 3, (moves) => [
    promises('joins-move-their-share'),
    event(n3, 'join-planned', { moves, partitions: 9, nodes: 3 }),
  ]),
  'one-owner-for-a-key': cell(2, 3, (change) => [
    promises('ranges-do-not-overlap'),
    uses(n1, 2),
    uses(n2, change),
  ]),
  'ranges-do-not-overlap': cell('p', 'k', (at) => [
    promises('ranges-do-not-overlap'),
    event(n1, 'range-split', { range: 'a', at: 'm', keys: 1 }),
    event(n2, 'range-split', { range: 'f', at, keys: 1 }),
  ]),
  'movers-have-leases': cell(1, 2, (token) => [
    revokes,
    start(n2),
    event(n2, 'lease-consulted', { lease: 'l', token }),
    event(n2, 'reassigned', { partition: 'p', as: 'owner' }),
  ]),
  'owners-serve': cell('not giving', 'giving', (state) => [
    promises('owners-serve'),
    event(n1, 'own-key-refused', { key: 'k', partition: 'p', state }),
  ]),
  'map-is-read-once': cell(n2, n1, (node) => [
    promises('map-is-read-once'),
    event(n1, 'map-read', { revision: 1 }),
    event(node, 'changes-compacted', { revision: 2 }),
    event(n1, 'map-read', { revision: 3 }),
  ]),
  'one-value-per-slot': cell('b', 'a', (value) => [learns(n1, 'a'), learns(n2, value)]),
  'learned-values-are-chosen': cell('b', 'a', (value) => [
    voters,
    accepts(n1, 1, 'a'),
    accepts(n2, 1, value),
    learns(n2, 'a'),
    learns(n3, 'a'),
  ]),
  'chosen-values-stay': cell('b', 'a', (value) => [
    accepts(n1, 1, 'a'),
    accepts(n2, 1, 'a'),
    accepts(n3, 2, value),
  ]),
  'promises-are-kept': cell(6, 7, (ballot) => [
    event(n1, 'ballot-promised', { ballot: 7 }),
    accepts(n1, ballot, 'a'),
  ]),
};

const names = observedInvariantsOf(patternNames).map(({ name }) => name);

test('every invariant has a cell', () => {
  expect(Object.keys(cells).toSorted()).toEqual(names.toSorted());
});

test.each(names)('%s catches the log that just breaks it, and holds for its twin', (name) => {
  const { breaks, keeps } = cells[name]!;
  expect([judge(name, breaks).kind, judge(name, keeps).kind]).toEqual(['violated', 'held']);
});

describe('a line that is declared to follow the sync binds a restarted node', () => {
  const votes = (to: NodeId) => event(n3, 'vote-granted', { generation: 5, to });

  test.each([
    ['generation-never-goes-back', [enters(n1, 5)], [start(n1), enters(n1, 4)]],
    ['one-vote-per-generation', [votes(n1)], [start(n3), votes(n2)]],
    [
      'chosen-values-stay',
      [accepts(n1, 1, 'a'), accepts(n2, 1, 'a')],
      [start(n2), accepts(n3, 2, 'b')],
    ],
  ])('in %s', (name, before, after) => {
    const declared = via({ logged: 'after-sync' }, ...before);
    expect(judge(name, [...declared, ...after]).kind).toBe('violated');
    expect(judge(name, [...before, ...after]).kind).not.toBe('violated');
    const emptied = [n1, n2, n3].map((node) => start(node, 1));
    expect(judge(name, [...declared, ...emptied, ...after.slice(1)]).kind).not.toBe('violated');
  });
});
