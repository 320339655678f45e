import { expect, test } from 'vitest';
import { only } from '../../src/core/seams/clue.ts';
import type { Traced } from '../../src/core/model/trace.ts';
import { clueFinders, eventLabels } from './registry.ts';

/** `n1 entry-appended 9 1`: the fields in the order of their label, one event a second. */
function eventOf(line: string, number: number): Traced {
  const [node, event = '', ...values] = line.replace('!', '').split(' ');
  const fields = Object.entries(eventLabels.get(event)!.fields).map(
    ([name, type], at) => [name, type === 'number' ? Number(values[at]) : values[at]] as const,
  );
  return { node, event, number, timeNs: number * 1e9, ...Object.fromEntries(fields) } as Traced;
}

/** For a read of the key k at n1 after all events. Those with `!` are the finding's evidence. */
function sentences(name: string, trace: string, type: string): string[] {
  const lines = trace.split('; ');
  const events = lines.map(eventOf);
  const evidence = events.filter((_, at) => lines[at]!.startsWith('!'));
  const time = { fromNs: 10e9, toNs: 11e9 };
  const calls = [{ client: 1, f: 'read', node: 'n1', ...time }];
  const subject = {
    type,
    summary: 'node n1 suspected n2 once',
    key: 'k',
    members: 3,
    evidence,
    calls,
    ...time,
  };
  const finder = clueFinders.find((each) => each.name === name)!;
  return Array.from(
    finder.find(only(events, ...finder.reads), subject),
    ({ sentence }) => sentence,
  );
}

/** In `[a|b]`, a gives the clue and b does not. */
test.each([
  [
    'outdated-snapshot',
    'n1 snapshot-durable 5 1 a; !n1 snapshot-durable 9 1 [a|b]',
    'the earlier snapshot at entry 5',
    'snapshots-agree',
  ],
  [
    'shortened-log',
    'n1 entry-appended 9 1; n1 log-opened 1 [4|9]',
    'ends at entry 4, though it had reported entries up to 9',
    '',
  ],
  ['emptied-log', 'n1 log-opened 1 9; !n1 suffix-cut [1|8]', 'dropped its whole log', ''],
  [
    'refusal',
    'n1 started 2; [n1|n3] refused damaged',
    'n1 gave up 1 s after its start number 2: damaged',
    'unexpected-exit',
  ],
  ['restart', 'n1 started [2|1]; !n1 suffix-cut 1', 'n1 had restarted 1 s before', ''],
  [
    'restored-state',
    '[n1|n2] snapshot-durable 5 1 a; n1 started 2',
    'ends at entry 5',
    'missing-event',
  ],
  [
    'older-entry-committed',
    'n1 entry-appended 5 [2|4]; n1 high-water-mark-moved 5 4',
    'entry 5 of the older generation 2',
    '',
  ],
  [
    'different-entries',
    '!n1 entry-applied 5 1 a; !n2 entry-applied 5 [1|2] b',
    'contents differ',
    '',
  ],
  [
    'needless-cut',
    'n1 entry-appended 5 1; n2 entry-appended 5 [1|2]; n1 leader-followed 3 n2; !n1 suffix-cut 5',
    'n2, which had the same entry',
    '',
  ],
  [
    'second-vote',
    'n1 vote-granted 2 n2; n1 vote-granted [2|3] n3',
    'voted twice in generation 2',
    '',
  ],
  [
    'minority-election',
    'n3 generation-entered 0; n1 vote-granted 2 n1; n2 vote-granted [1|2] n1; n1 leader-elected 2',
    'only 1 of 3 nodes (n1); n2 had voted for it in generation 1',
    '',
  ],
  [
    'vote-for-older-log',
    'n1 entry-appended 9 1; n2 entry-appended 5 [1|2]; n1 vote-granted 3 n2; n2 leader-elected 3',
    'with a log behind',
    '',
  ],
  [
    'outdated-leader-followed',
    'n2 leader-elected [1|2]; n1 generation-entered 2; n1 leader-followed 2 n2',
    'the leader of generation 1',
    '',
  ],
  [
    'generation-of-log',
    'n1 entry-appended 5 [2|3]; !n1 generation-entered 4; !n1 generation-entered 2',
    'that of the last entry',
    'generation-never-goes-back',
  ],
  [
    'few-copies',
    'n2 entry-appended 1 1; [n2|n1] entry-appended 1 1; n1 entry-applied 1 1 a',
    'own copy was not on disk',
    'applied-entries-are-on-a-majority',
  ],
  ['suspicion', '[n1|n3] node-suspected n2', 'n1 began to suspect n2', 'suspects-live-node'],
  [
    'full-queue',
    'n1 updates-waiting [8|7] 8; !n1 update-begun 12 9 0',
    'its limit of 8',
    'updates-keep-their-turn',
  ],
  [
    'early-answer',
    'n1 entry-applied [4|5] 1 a; n1 request-answered r 5',
    'before that entry was committed',
    '',
  ],
  [
    'answer-for-replaced-entry',
    'n1 leader-elected 1; n1 entry-applied 5 [2|1] a; n1 request-answered r 5',
    'had put at index 5',
    '',
  ],
  [
    'new-connection',
    'n2 peer-connected [n1|n3]; !n1 append-received n2 1 4 6',
    'connection number 1 to n1',
    '',
  ],
  [
    'executed-twice',
    'n1 entry-applied 5 1 a; n1 entry-applied 9 2 a; n1 request-repeated r 9 5 [executed|skipped]',
    'twice, as entries 5 and 9, on n1',
    '',
  ],
  [
    'expiry',
    'n2 leader-elected 2; n1 lease-expired a [7|6]; !n2 lease-revoked a 7',
    'when it no longer led',
    'leases-last-their-time',
  ],
  [
    'time-and-date',
    'n1 dated-time-given [5000|4000] 5000; !n1 time-given 5000 6000',
    'exactly the wall clock',
    '',
  ],
  ['short-waits', 'n1 time-told 5 [0|3]', 'waited out the whole error', 'timestamp-inversion'],
  [
    'split-outcome',
    '!n2 transaction-ended n1.1.7 committed; n1 started 2; [!|]n3 transaction-ended n1.1.7 aborted',
    'the coordinator n1 had restarted',
    '',
  ],
  [
    'skipped-commit',
    'n1 transaction-ended [u|t] committed; n1 started 2; n1 commit-skipped t',
    'never reported applying it',
    '',
  ],
  ['shared-key', 'n1 key-shared [k|j] t u', 'gave the lock of k to transaction t', ''],
  [
    'moved-key',
    'n1 key-used k p p 0; n1 reassigned [p|q] owner; n2 key-used k p p 1',
    'n2 served the key next',
    '',
  ],
  ['split', 'n1 range-split a [k|m] 8', 'exactly at k', ''],
  [
    'former-range',
    'n1 range-split a g 8; n1 started 2; n1 key-used k k [a|g] 0',
    'from the old range',
    '',
  ],
  [
    'broken-promise',
    'n1 ballot-promised 9; n1 started 2; n1 ballot-promised [5|10]',
    'after a restart took part in the lower ballot 5',
    '',
  ],
  [
    'shared-ballot',
    'n1 ballot-promised 4; n1 leader-elected 4; n2 leader-elected [4|5]',
    'the same ballot 4',
    '',
  ],
  [
    'votes-of-slot',
    'n1 value-accepted 4 [7|8] a; !n1 value-chosen 7 a',
    'of 3 members n1 accepted a in ballot 4',
    '',
  ],
  [
    'unfinished-round',
    'n1 value-chosen [6|7] a; n2 value-chosen 7 a; n1 leader-elected 4',
    'only the slots up to 6',
    '',
  ],
])('%s is found in one trace, and not in its twin', (name, trace, words, type) => {
  const choice = /\[(.*)\|(.*)]/;
  expect(sentences(name, trace.replace(choice, '$1'), type).join('\n')).toContain(words);
  expect(sentences(name, trace.replace(choice, '$2'), type)).toEqual([]);
});
