import { describe, expect, test } from 'vitest';
import { okReply, type ClientReply } from '../kit/requests.ts';
import { generation } from '../patterns/generation-clock/generation.ts';
import { idempotentReceiver } from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import { logIndex } from '../patterns/write-ahead-log/entry.ts';
import type { ChangeEvent } from '../patterns/state-watch/change-history.ts';
import { keyValueStore } from './key-value.ts';
import type { Change, Command } from './messages.ts';

function storeWithClient() {
  const forgotten: ClientReply = { ok: false, code: 'reply-forgotten' };
  const replies = idempotentReceiver<ClientReply>({ keptForEntries: 100, forgotten });
  const changes: ChangeEvent[] = [];
  const store = keyValueStore(
    replies,
    () => okReply,
    (event) => void changes.push(event),
  );
  let index = 0;
  const apply = (command: Command) =>
    store.apply({ index: logIndex(++index), generation: generation(1), command });
  let number = 0;
  const change = (one: Change) => apply({ client: 'c', number: ++number, ...one });
  return { store, apply, change, changes };
}

const put = (key: string, value: number): Change => ({ call: 'put', key, value });
const swap = (key: string, from: number | null, to: number): Change => ({
  call: 'compare-and-set',
  key,
  from,
  to,
});

describe('the key-value store', () => {
  test('a key has its last value, and null before the first', () => {
    const { store, change } = storeWithClient();
    expect(store.get('a')).toBeNull();
    expect(change(put('a', 1))).toMatchObject({ ok: true, value: 1 });
    change(put('b', 2));
    expect([store.get('a'), store.get('b')]).toEqual([1, 2]);
  });

  test('tells of each change with its revision, and of none where nothing changed', () => {
    const { change, changes } = storeWithClient();
    for (const one of [put('a', 1), swap('a', 5, 6), swap('a', 1, 2)]) change(one);
    expect(changes).toEqual([
      [1, 'a', 1],
      [3, 'a', 2],
    ]);
  });

  test('a compare-and-set changes the value that it names', () => {
    const { store, change } = storeWithClient();
    expect(change(swap('a', null, 1))).toMatchObject({ ok: true, value: true });
    expect(change(swap('a', 1, 2))).toMatchObject({ ok: true, value: true });
    expect(store.get('a')).toBe(2);
  });

  test('and leaves any other', () => {
    const { store, change } = storeWithClient();
    change(put('a', 1));
    expect(change(swap('a', 2, 3))).toMatchObject({ ok: true, value: false });
    expect(store.get('a')).toBe(1);
  });

  test('a counter begins at 0, and returns the sum', () => {
    const { store, change } = storeWithClient();
    change({ call: 'add', key: 'a', amount: 2 });
    expect(change({ call: 'add', key: 'a', amount: 3 })).toMatchObject({ ok: true, value: 5 });
    expect(store.get('a')).toBe(5);
  });

  test('what is no number cannot be counted up', () => {
    const { store, change } = storeWithClient();
    change({ call: 'put', key: 'a', value: 'text' });
    const refused = { ok: false, code: 'bad-request' };
    expect(change({ call: 'add', key: 'a', amount: 1 })).toEqual(refused);
    expect(store.get('a')).toBe('text');
  });

  test('a request that stands in the log twice takes effect once', () => {
    const { store, apply } = storeWithClient();
    const request: Command = { client: 'c', number: 1, ...swap('a', null, 1) };
    expect(apply(request)).toMatchObject({ ok: true, value: true });
    expect(apply(request)).toMatchObject({ ok: true, value: true });
    apply({ client: 'd', number: 1, ...put('a', 2) });
    apply(request);
    expect(store.get('a')).toBe(2);
  });

  test('a saved state replaces another, and does not change with its store', () => {
    const one = storeWithClient();
    const other = storeWithClient();
    one.change(put('a', 1));
    const saved = one.store.save();
    one.change(put('a', 2));
    other.change(put('b', 3));
    other.store.load(saved);
    expect([other.store.get('a'), other.store.get('b')]).toEqual([1, null]);
  });

  test('what a leader puts first asks for nothing', () => {
    expect(storeWithClient().apply({ call: 'no-op' })).toBeUndefined();
  });
});
