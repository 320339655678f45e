import { expect, test } from 'vitest';
import { listedMax, ReplyDropper } from './dropper.ts';
import { link, tapWith } from './tap.fixture.ts';
import type { TapOptions } from './tap.ts';

/** A dropper that always draws `fraction`. */
function dropperAt(fraction: number) {
  const dropper = new ReplyDropper({ nowNs: () => 7, fraction: () => fraction });
  return { dropper, connect: (options?: Partial<TapOptions>) => tapWith([dropper], options) };
}

test('a reply is lost on an older connection too, but only on the links of the fault', () => {
  const { dropper, connect } = dropperAt(0);
  const hit = connect();
  const reverse = connect({ link: { from: link.to, to: link.from } });
  expect(hit.ask('GET a')).toBe(true);
  dropper.start([link], { mode: 'reset', share: 0.1 });
  expect([hit.ask('SET a hunter2'), reverse.ask('SET a b')]).toEqual([false, true]);
  expect([hit.seen.resets, reverse.seen.resets, dropper.count]).toEqual([1, 0, 1]);
  expect(hit.seen.log.filter((each) => each.isReplyLost)).toMatchObject([{ result: 'OK' }]);
  expect(dropper.stop().listed).toEqual([{ ...link, atNs: 7, mode: 'reset', request: 'SET a' }]);
  expect(connect().ask('SET a b')).toBe(true);
  expect(dropper.stop()).toEqual({ count: 0, listed: [] });
});

test('a greeting and the rest of a reply are not lost', () => {
  const { dropper, connect } = dropperAt(0);
  const begun = connect();
  begun.ask('GET a, GET b');
  dropper.start([link], { mode: 'reset', share: 1 });
  expect([connect().reply(), begun.reply()]).toEqual([true, true]);
});

test('a connection that hangs carries nothing until healing resets it', () => {
  const { dropper, connect } = dropperAt(0);
  dropper.start([link], { mode: 'hang', share: 1 });
  const { ask, send, reply, seen } = connect();
  expect([ask('INCR a'), send('INCR b'), reply(), seen.resets]).toEqual([false, false, false, 0]);
  expect([dropper.stop().count, seen.resets, seen.log.length]).toEqual([1, 1, 1]);
});

test('replies to commits are lost more often than others', () => {
  const { dropper, connect } = dropperAt(0.2);
  dropper.start([link], { mode: 'reset', share: 0.1 });
  for (const commands of ['GET commit', 'DISCARD', 'MULTI, INCR a, EXEC']) connect().ask(commands);
  expect(dropper.stop().listed).toMatchObject([{ request: 'MULTI, INCR a, EXEC' }]);
});

test('a separate share applies to the replies that confirm a lasting change', () => {
  const { dropper, connect } = dropperAt(0.2);
  dropper.start([link], { mode: 'reset', share: 0.01, durableShare: 0.5 });
  for (const commands of ['GET a', 'INCR a', 'MULTI, INCR b', 'MULTI, INCR c, EXEC'])
    connect().ask(commands);
  const lost = dropper.stop().listed.map(({ request }) => request);
  expect(lost).toEqual(['INCR a', 'MULTI, INCR c, EXEC']);
});

test.each([
  [['POST /cha', 'rges?pin=1 HTTP/1.1\r\n\r\n'], 'POST /charges'],
  [['\0\0\0\x09\0\x03\0\0\0'], 'login'],
  [['\x16\x03\x01\0\x05hello'], undefined],
])('lost reply %# names its request if that can be read', (pieces, request) => {
  const { dropper, connect } = dropperAt(0);
  dropper.start([link], { mode: 'reset', share: 1 });
  const { tap, reply } = connect();
  for (const piece of pieces) tap.deliver(tap.fromSender(Buffer.from(piece)));
  reply();
  expect(dropper.stop().listed.map((each) => each.request)).toEqual([request]);
});

test('replies beyond the limit of the list are still counted', () => {
  const { dropper, connect } = dropperAt(0);
  dropper.start([link], { mode: 'reset', share: 1 });
  for (let i = 0; i <= listedMax; i++) connect().ask('GET a');
  expect(dropper.stop()).toMatchObject({ count: listedMax + 1, listed: { length: listedMax } });
});
