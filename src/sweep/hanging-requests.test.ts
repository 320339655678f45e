import { expect, test } from 'vitest';
import { type Entry, nemesisProcess, type ProcessId } from '../core/history/entry.ts';
import type { TrueTimeNs } from '../core/time.ts';
import { HangingRequests } from './hanging-requests.ts';

const hangNs = 100;

/** Client 0 has a request that hangs, and the others have just been served. */
function afterQuickResponses() {
  let nowNs = 0;
  const hangs = new HangingRequests({ now: () => nowNs as TrueTimeNs }, hangNs);
  const note = (process: ProcessId, type: Entry['type'], error?: string): void =>
    hangs.note({ index: 0, timeNs: nowNs, process, type, f: 'read', value: null, error } as Entry);
  const request = (tookNs: number, type: Entry['type'] = 'ok', error?: string): void => {
    note(1, 'invoke');
    nowNs += tookNs;
    note(1, type, error);
  };
  note(0, 'invoke');
  for (let count = 0; count < 30; count++) request(10);
  return { hangs, note, request };
}

test('a hanging request is a straggler while the others are served quickly', () => {
  const { hangs, request } = afterQuickResponses();
  request(10, 'fail', 'not-leader');
  expect(hangs.hasOnlyStragglers).toBe(true);
});

test('slow responses need the whole load, because they may be a retry storm', () => {
  const { hangs, request } = afterQuickResponses();
  request(hangNs);
  expect(hangs.hasOnlyStragglers).toBe(false);
});

test('a failed request and a fault each bring the whole load back', () => {
  const failed = afterQuickResponses();
  failed.request(10, 'fail', 'not-connected');
  expect(failed.hangs.hasOnlyStragglers).toBe(false);

  const healed = afterQuickResponses();
  healed.note(nemesisProcess('kill'), 'ok');
  expect(healed.hangs.hasOnlyStragglers).toBe(false);
});

test('a request that has timed out is no longer a straggler', () => {
  const { hangs, note, request } = afterQuickResponses();
  note(0, 'info', 'timeout');
  for (let count = 0; count < 30; count++) request(10);
  expect(hangs.hasOnlyStragglers).toBe(false);
});
