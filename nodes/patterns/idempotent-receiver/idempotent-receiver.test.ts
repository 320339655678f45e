import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { logIndex } from '../write-ahead-log/entry.ts';
import { idempotentReceiverBugs } from './bugs.ts';
import { idempotentReceiver, type MakeIdempotentReceiver } from './idempotent-receiver.ts';

/** A counter behind a receiver: each request adds one and gets the sum. */
function counterBehind(make: MakeIdempotentReceiver = idempotentReceiver, keptForEntries = 100) {
  const receiver = make<number | 'forgotten'>({ keptForEntries, forgotten: 'forgotten' });
  let at = 0;
  let sum = 0;
  const request = (client: string, number: number) =>
    receiver.receive(logIndex(++at), { client, number }, () => ++sum);
  return { request, receiver, sum: () => sum };
}

describe('idempotent receiver', () => {
  test('a request that arrives twice takes effect once, and gets its first reply', () => {
    const { request, sum } = counterBehind();
    expect([request('a', 1), request('b', 1), request('a', 1)]).toEqual([1, 2, 1]);
    expect(sum()).toBe(2);
  });

  test('the client’s next request is executed', () => {
    const { request } = counterBehind();
    expect([request('a', 1), request('a', 2)]).toEqual([1, 2]);
  });

  test('a request older than the client’s last one is not executed, although its reply is gone', () => {
    const { request, sum } = counterBehind();
    request('a', 1);
    request('a', 2);
    expect(request('a', 1)).toBe('forgotten');
    expect(sum()).toBe(2);
  });

  test('a client may begin with any number', () => {
    const { request } = counterBehind();
    expect([request('a', 7), request('a', 7), request('a', 6)]).toEqual([1, 1, 'forgotten']);
  });

  test('a silent client is forgotten after so many entries', () => {
    const { request, receiver } = counterBehind(idempotentReceiver, 10);
    request('silent', 1);
    for (let n = 1; n <= 10; n++) request('busy', n);
    expect(receiver.clients()).toBe(2);
    request('busy', 11);
    expect(receiver.clients()).toBe(1);
  });

  test('a retry counts as a sign of life of its client', () => {
    const { request } = counterBehind(idempotentReceiver, 10);
    expect(request('a', 1)).toBe(1);
    for (let n = 1; n <= 9; n++) request('busy', n);
    expect(request('a', 1)).toBe(1);
    for (let n = 10; n <= 18; n++) request('busy', n);
    expect(request('a', 1)).toBe(1);
  });

  test('replies survive a snapshot, so a retry is known to a node that never saw the request', () => {
    const before = counterBehind();
    before.request('a', 1);
    const saved: unknown = JSON.parse(JSON.stringify(before.receiver.save()));
    before.request('a', 2);
    const after = counterBehind();
    after.request('gone', 1);
    after.receiver.load(saved as ReturnType<typeof after.receiver.save>);
    expect(after.receiver.clients()).toBe(1);
    expect([after.request('a', 1), after.request('a', 2)]).toEqual([1, 2]);
    expect(after.sum()).toBe(2);
  });

  const requests = fc.array(
    fc.record({ client: fc.constantFrom('a', 'b', 'c'), number: fc.integer({ min: 1, max: 5 }) }),
  );
  test.prop([requests])('each request takes effect once, however often it arrives', (given) => {
    const { request, sum } = counterBehind(idempotentReceiver, 1000);
    for (const { client, number } of given) request(client, number);
    const newest = new Map<string, number>();
    let distinct = 0;
    for (const { client, number } of given) {
      if (number <= (newest.get(client) ?? 0)) continue;
      newest.set(client, number);
      distinct++;
    }
    expect(sum()).toBe(distinct);
  });

  test.prop([requests, fc.integer({ min: 1, max: 6 })])(
    'two nodes with the same entries have the same replies, expiry included',
    (given, kept) => {
      const one = counterBehind(idempotentReceiver, kept);
      const other = counterBehind(idempotentReceiver, kept);
      for (const { client, number } of given)
        expect(one.request(client, number)).toBe(other.request(client, number));
      expect(one.receiver.clients()).toBe(other.receiver.clients());
    },
  );

  test('the leader has the reply to a request that was executed, and to no other', () => {
    const { request, receiver } = counterBehind();
    request('a', 1);
    request('a', 2);
    const replies = [1, 2, 3].map((number) => receiver.replyTo({ client: 'a', number }));
    expect(replies).toEqual([undefined, 2, undefined]);
  });
});

describe('planted receivers', () => {
  test('no-dedup executes the request every time', () => {
    const { request } = counterBehind(idempotentReceiverBugs['no-dedup'].part);
    expect([request('a', 1), request('a', 1)]).toEqual([1, 2]);
  });

  test('dedup-only-on-leader executes a request again that another node was asked for', () => {
    const { part } = idempotentReceiverBugs['dedup-only-on-leader'];
    const leader = counterBehind(part);
    const follower = counterBehind(part);
    leader.receiver.replyTo({ client: 'a', number: 1 });
    expect([leader.request('a', 1), leader.request('a', 1)]).toEqual([1, 1]);
    expect([follower.request('a', 1), follower.request('a', 1)]).toEqual([1, 2]);
  });

  test('expire-too-early executes a late retry', () => {
    const { request } = counterBehind(idempotentReceiverBugs['expire-too-early'].part);
    request('a', 1);
    for (let n = 1; n <= 11; n++) request('busy', n);
    expect(request('a', 1)).toBe(13);
  });

  test('dedup-dies-with-log executes a request again after a snapshot', () => {
    const { request, receiver } = counterBehind(idempotentReceiverBugs['dedup-dies-with-log'].part);
    expect([request('a', 1), request('a', 1)]).toEqual([1, 1]);
    receiver.save();
    expect(request('a', 1)).toBe(2);
  });
});
