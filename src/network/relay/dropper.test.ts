import { expect, test } from 'vitest';
import { nodeId } from '../../core/model/ids.ts';
import { listedMax, ReplyDropper } from './dropper.ts';

const link = { from: nodeId(1), to: nodeId(2) };

/** A dropper that always draws `fraction`, and connections that count their resets. */
function dropperAt(fraction: number) {
  const dropper = new ReplyDropper({ nowNs: () => 7, fraction: () => fraction });
  const connect = (over = link) => {
    const conversation = dropper.follow(over, () => connection.resets++);
    const ask = (request: string) => conversation.sent(request) && conversation.answered();
    const connection = { conversation, ask, resets: 0 };
    return connection;
  };
  return { dropper, connect };
}

test('a reply is lost on an older connection too, but only on the links of the fault', () => {
  const { dropper, connect } = dropperAt(0);
  const [hit, reverse] = [connect(), connect({ from: link.to, to: link.from })];
  expect(hit.ask('BEGIN')).toBe(true);
  dropper.start([link], { mode: 'reset', share: 0.1 });
  expect([hit.ask('INSERT'), reverse.ask('INSERT')]).toEqual([false, true]);
  expect([hit.resets, reverse.resets, dropper.count]).toEqual([1, 0, 1]);
  expect(dropper.stop().listed).toEqual([{ ...link, atNs: 7, mode: 'reset', request: 'INSERT' }]);
  expect(connect().ask('INSERT')).toBe(true);
  expect(dropper.stop()).toEqual({ count: 0, listed: [] });
});

test('a greeting and the rest of a reply are not lost', () => {
  const { dropper, connect } = dropperAt(0);
  const begun = connect();
  begun.ask('SELECT');
  dropper.start([link], { mode: 'reset', share: 1 });
  expect([connect(), begun].map((each) => each.conversation.answered())).toEqual([true, true]);
});

test('a connection that hangs carries nothing until healing resets it', () => {
  const { dropper, connect } = dropperAt(0);
  dropper.start([link], { mode: 'hang', share: 1 });
  const hanging = connect();
  hanging.ask('INSERT');
  const { conversation } = hanging;
  expect([conversation.sent('ROLLBACK'), conversation.answered()]).toEqual([false, false]);
  expect(hanging.resets).toBe(0);
  expect(dropper.stop().count).toBe(1);
  expect(hanging.resets).toBe(1);
});

test('replies to commits are lost more often than others', () => {
  const { dropper, connect } = dropperAt(0.2);
  dropper.start([link], { mode: 'reset', share: 0.1 });
  const requests = ['BEGIN ISOLATION LEVEL READ COMMITTED', 'commit', 'MULTI, INCR a, EXEC'];
  expect(requests.map((request) => connect().ask(request))).toEqual([true, false, false]);
});

test('a request that came in pieces is described whole', () => {
  const { dropper, connect } = dropperAt(0);
  dropper.start([link], { mode: 'reset', share: 1 });
  const { conversation } = connect();
  for (const piece of ['POST /cha', 'rges HTTP/1.1\r\n\r\n']) conversation.sent(Buffer.from(piece));
  conversation.answered();
  expect(dropper.stop().listed).toMatchObject([{ request: 'POST /charges' }]);
});

test('replies beyond the limit of the list are still counted', () => {
  const { dropper, connect } = dropperAt(0);
  dropper.start([link], { mode: 'reset', share: 1 });
  for (let i = 0; i <= listedMax; i++) connect().ask('GET');
  expect(dropper.stop()).toMatchObject({ count: listedMax + 1, listed: { length: listedMax } });
});
