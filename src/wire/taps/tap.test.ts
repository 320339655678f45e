import { expect, test } from 'vitest';
import { seededRandom } from '../../core/random.ts';
import { holdPolicy } from './holds.ts';
import { link, resp, tapWith } from './tap.fixture.ts';

const holdsAll = holdPolicy(seededRandom('1'), 1);

test('an exchange arrives after its hold, and ends with its reply', () => {
  const { tap, seen, reply } = tapWith([{}, { request: () => ({ kind: 'hold', ms: 3 }) }]);
  const chunk = tap.fromSender(resp('SET a b'));
  seen.nowNs = 3e6;
  tap.deliver(chunk, chunk.holdMs);
  seen.nowNs = 4e6;
  reply();
  expect(seen.log).toMatchObject([
    { ...link, text: 'SET a b', heldNs: 3e6, arrivedNs: 3e6, endedNs: 4e6, result: 'OK' },
  ]);
});

test('a close records the requests without a reply once, but none that is still held', () => {
  const { tap, seen, send, reply } = tapWith([]);
  send('GET a, GET b');
  reply();
  tap.fromSender(resp('GET c'));
  tap.close();
  tap.close();
  expect(seen.log.map(({ text, result }) => `${text}: ${result}`)).toEqual([
    'GET a: OK',
    'GET b: undefined',
  ]);
});

test('unreadable bytes pass, and are reported once', () => {
  const { tap, seen, ask } = tapWith([holdsAll]);
  expect(tap.deliver(tap.fromSender(Buffer.from('\x16\x03\x01\0\x05hello')))).toBe(true);
  expect(ask('SET a b')).toBe(true);
  expect(seen).toMatchObject({ log: [], unread: [{ ...link, reason: 'TLS' }] });
});

test('writes and commands in a transaction are held, and other reads are not', () => {
  const { tap } = tapWith([holdsAll]);
  const commands = ['GET a', 'WATCH b', 'GET b', 'UNWATCH', 'GET c', 'SETEX d 5 x'];
  const held = commands.filter((command) => tap.fromSender(resp(command)).holdMs > 0);
  expect(held).toEqual(['GET b', 'UNWATCH', 'SETEX d 5 x']);
});

test('HTTP is not held', () => {
  const chunk = tapWith([holdsAll]).tap.fromSender(
    Buffer.from('POST /a HTTP/1.1\r\nContent-Length: 0\r\n\r\n'),
  );
  expect(chunk).toMatchObject({ requests: { length: 1 }, holdMs: 0 });
});

test.each([
  ['T', true],
  ['I', false],
])("the server's state %s decides whether a transaction is open", (state, isHeld) => {
  const { tap } = tapWith([holdsAll]);
  const query = Buffer.from('Q\0\0\0\x0DSELECT 1\0');
  for (const bytes of [Buffer.from('\0\0\0\x09\0\x03\0\0\0'), query]) {
    tap.deliver(tap.fromSender(bytes));
    tap.fromReceiver(Buffer.from(`Z\0\0\0\x05${state}`));
  }
  expect(tap.fromSender(query).holdMs > 0).toBe(isHeld);
});
