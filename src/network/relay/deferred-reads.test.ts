import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { seededRandom } from '../../core/random.ts';
import { hostClock } from '../../core/time.ts';
import { RelayScheduler } from '../../wire/scheduler/relay-scheduler.ts';
import { Activity } from '../../wire/taps/activity.ts';
import { conversations } from '../../wire/taps/conversations.fixture.ts';
import { errorPolicy } from '../../wire/taps/error-policy.ts';
import { holdPolicy } from '../../wire/taps/holds.ts';
import type { Turn } from '../../wire/taps/readers.fixture.ts';
import { link, resp } from '../../wire/taps/tap.fixture.ts';
import { ExchangeBacklog } from './backlog.ts';
import { DeferredReads } from './deferred-reads.ts';
import { LateMessages } from './late-messages.ts';
import { RationedHolds } from './rationed-holds.ts';
import { RelayedConnection, type RelayState } from './relayed-connection.ts';
import { ReplicationStalls } from './replication-stalls.ts';

afterEach(() => void vi.useRealTimers());

/** A socket whose data arrives synchronously, and which logs what is done to it. */
function socketLoggingTo(log: (event: string) => void): Socket {
  const socket = Object.assign(new EventEmitter(), {
    readable: true,
    write: (bytes: Buffer) => (log(bytes.toString('latin1')), true),
    end: () => (log('end'), socket),
    resetAndDestroy: () => log('reset'),
    pause: () => socket,
    resume: () => socket,
  });
  return socket as unknown as Socket;
}

/** The connections and policies of a relay, on a fake clock. */
function relayThat(defers: boolean) {
  vi.useRealTimers();
  vi.useFakeTimers({ toFake: ['hrtime', 'performance', 'setTimeout'] });
  const random = seededRandom(1);
  const holds = new RationedHolds();
  const { policy, errors } = errorPolicy({
    fraction: () => random.fraction(),
    lastConnection: () => state.accepted,
  });
  const state: RelayState = {
    policies: [holds, policy],
    holds,
    deferred: new DeferredReads(),
    mustReadOnArrival: () => !defers,
    backlog: Object.assign(new ExchangeBacklog(), { isRecording: true }),
    activity: new Activity(),
    scheduler: new RelayScheduler(hostClock),
    reads: true,
    late: new LateMessages(),
    replication: new ReplicationStalls(),
    gone: new Set(),
    open: new Set(),
    accepted: 0,
    messages: 0,
  };
  const seen: unknown[] = [];
  const connect = (): [sender: Socket, receiver: Socket] => {
    const number = state.accepted + 1;
    const [sender, receiver] = ['sender', 'receiver'].map((side) =>
      socketLoggingTo((event) => seen.push(`${performance.now()} ${number} ${side}: ${event}`)),
    ) as [Socket, Socket];
    void new RelayedConnection(link, sender, receiver, Buffer.from('probe'), state);
    return [sender, receiver];
  };
  const calls = state.deferred.flushingBefore({
    take: () => seen.push(structuredClone(state.backlog.take()), state.messages),
    view: () => seen.push(state.activity.view([...state.open].flatMap((one) => one.liveTap ?? []))),
    hold: () => holds.use(holdPolicy(random, 0.5), 5),
    fail: () => void errors.failRequests([link], { share: 0.5 }),
    heal: () => void errors.failRequests([], { share: 0 }),
  });
  return { state, seen, connect, calls };
}

/** Each reply comes after the next write, so that data arrives while a write is held. */
const writes = {
  turns: Array.from({ length: 30 }, (_, i): Turn => [
    resp(`INCR key${i}`).toString(),
    i === 0 ? '' : `:${i}\r\n`,
  ]),
};

/** A call of the controller, or the next bytes of one connection. */
const step = fc.oneof(
  { weight: 1, arbitrary: fc.constantFrom('take', 'view', 'hold', 'fail', 'heal', 'heal') },
  {
    weight: 12,
    arbitrary: fc.record({ index: fc.nat(2), size: fc.constantFrom(3, 20, 1e6, 1e6) }),
  },
);

test('deferring changes nothing that is forwarded, recorded or counted', async () => {
  const three = fc.array(fc.oneof(fc.constantFrom(...conversations), fc.constant(writes)), {
    minLength: 3,
    maxLength: 3,
  });
  const steps = fc.array(step, { minLength: 40, maxLength: 150, size: 'max' });
  const property = fc.property(three, steps, (chosen, script) => {
    const [deferred, immediate] = [true, false].map((defers) => {
      const { seen, connect, calls } = relayThat(defers);
      const unsent = chosen.map(({ turns }) => turns.flat());
      const sockets = chosen.map(connect);
      for (const next of script) {
        vi.advanceTimersByTime(1);
        if (typeof next === 'string') calls[next]();
        else sendNext(sockets[next.index]!, unsent[next.index]!, next.size);
      }
      vi.runAllTimers();
      calls.take();
      calls.view();
      return seen;
    });
    expect(deferred).toEqual(immediate);
  });
  await fc.assert(property, { numRuns: scaled(1200) });
});

/** `unsent` alternates the bytes of both sides. After the last, the receiver closes. */
function sendNext(sockets: readonly Socket[], unsent: string[], size: number): void {
  const index = unsent.findIndex((text) => text !== '');
  if (index === -1) return void sockets[1]!.emit('end');
  const text = unsent[index]!;
  unsent[index] = text.slice(size);
  sockets[index % 2]!.emit('data', Buffer.from(text.slice(0, size), 'latin1'));
}

test.each([
  [true, 0],
  [false, 1],
])('with deferring %s, a forwarded exchange adds %i to the backlog at once', (defers, count) => {
  const { state, seen, connect } = relayThat(defers);
  const [sender, receiver] = connect();
  sender.emit('data', resp('GET a'));
  receiver.emit('data', Buffer.from('+OK\r\n'));
  expect(seen).toHaveLength(2);
  expect(state.backlog.take().exchanges).toHaveLength(count);
});

test.each([
  [10_000, 1],
  [3, 2 ** 20],
])('a queue that nobody flushes does not keep %i chunks of %i bytes', (count, size) => {
  const deferred = new DeferredReads();
  const times: number[] = [];
  const bytes = Buffer.alloc(size);
  for (let i = 0; i < count; i++) deferred.add((_, timeNs) => times.push(timeNs), bytes, i);
  expect(times.length).toBeGreaterThan(0.9 * count);
  deferred.flush();
  expect(times).toEqual(Array.from({ length: count }, (_, i) => i));
});
