import { expect, test } from 'vitest';
import { verdictOf } from '../claims/reference.fixture.ts';

const sent = [0, 1, 2].flatMap((at) => [
  `0 invoke send [["send",7,${10 + at}]]`,
  `0 ok send [["send",7,[${at},${10 + at}]]]`,
]);
const poll = (process: number, ...offsets: readonly number[]) => [
  `${process} invoke poll [["poll"]]`,
  `${process} ok poll [["poll",{"7":${JSON.stringify(offsets.map((at) => [at, 10 + at]))}}]]`,
];
const call = (process: number, f: string, type = 'ok', value = '[7]') => [
  `${process} invoke ${f} ${value}`,
  `${process} ${type} ${f} ${value}`,
];
const assign = call(1, 'assign');
const subscribe = call(1, 'subscribe');
const unanswered = call(2, 'poll', 'info', '[["poll"]]');
const aborted = call(1, 'txn', 'fail', '[["poll"]]');
const send13 = (type: string) => call(3, 'send', type, '[["send",7,13]]');

test.each([
  ['a send of unknown outcome is polled', [send13('info'), poll(1, 2, 3)]],
  ['a send without an offset is polled', [send13('ok'), poll(1, 2, 3)]],
  ['another member of the group has the record', [subscribe, poll(1, 0), poll(2, 1), poll(1, 2)]],
  ['a lost answer may have had the record', [subscribe, poll(1, 0), unanswered, poll(1, 2)]],
  ['an aborted transaction may have had it', [assign, poll(1, 0), aborted, poll(1, 2)]],
  ['an abort rewinds', [assign, poll(1, 0, 1, 2), aborted, poll(1, 1)]],
  ['an assignment seeks', [assign, poll(1, 0), assign, poll(1, 2), assign, poll(1, 1)]],
  ['a crash seeks', [assign, poll(1, 0), call(1, 'crash', 'info', 'null'), poll(1, 2)]],
  ['a group rewinds', [assign, subscribe, poll(1, 0, 1, 2), poll(1, 1)]],
  ['a poll names an offset', [poll(1, 0), ['1 invoke 7:poll 2', '1 ok 7:poll [[2,12]]']]],
  ['a consumer starts late', [assign, poll(1, 1, 2)]],
])('a Kafka history is valid if %s', async (_, steps) => {
  expect(await verdictOf('log', [...sent, ...steps.flat()])).toBe('valid');
});

test.each([
  ['unexpected-record', 'a failed send is polled', [send13('fail'), poll(1, 2, 3)]],
  ['lost-record', 'all pass over it', [poll(1, 0), poll(1, 2), poll(2, 0), poll(2, 2)]],
  ['lost-record', 'an answer is lost only later', [subscribe, poll(1, 0), poll(1, 2), unanswered]],
  ['lost-record', 'no group explains the gap', [assign, poll(1, 0), unanswered, poll(1, 2)]],
  [
    'lost-record',
    'final polls lack the head',
    [call(1, 'debug-topic-partitions'), assign, poll(1, 1, 2)],
  ],
  ['skipped-record', 'an assigned consumer skips', [assign, poll(1, 0), poll(2, 1), poll(1, 2)]],
  ['consumer-went-back', 'an assigned consumer rewinds', [assign, poll(1, 0, 1, 2), poll(1, 1)]],
])('a Kafka history has a %s if %s', async (type, _, steps) => {
  expect(await verdictOf('log', [...sent, ...steps.flat()])).toBe(`invalid (safety): ${type}`);
});

const resume = (offset: number) => [
  '4 invoke assign {"keys":["7"]}',
  `4 ok assign {"keys":["7"],"offsets":{"7":${offset}}}`,
];
const [pollBegins, pollEnds] = poll(1, 0, 1, 2) as [string, string];

test.each([
  ['the first record, before any poll', [resume(0), poll(1, 0)]],
  ['the last record that was polled', [poll(1, 0, 1), resume(1)]],
  ['the one after it', [poll(1, 0, 1), resume(2)]],
  ['an earlier one', [poll(1, 0, 1, 2), resume(0)]],
  ['what an open poll has committed', [[pollBegins], resume(2), [pollEnds]]],
  ['what a poll without a response may have committed', [poll(1, 0), unanswered, resume(2)]],
  ['a gap after the last record', [poll(1, 0, 1, 2), resume(9)]],
])('a consumer may resume at %s', async (_, steps) => {
  expect(await verdictOf('log', [...sent, ...steps.flat()])).toBe('valid');
});

test.each([
  ['no client has polled', [resume(1), poll(1, 0, 1, 2)]],
  ['polls have not reached it', [poll(1, 0), resume(2)]],
  ['a poll loses its response only later', [poll(1, 0), resume(2), unanswered]],
])('a consumer must not resume beyond a record if %s', async (_, steps) => {
  expect(await verdictOf('log', [...sent, ...steps.flat()])).toBe(
    'invalid (safety): offset-never-committed',
  );
});
