/**
 * One node that keeps its keys in ranges, and splits a range that has grown too large. With
 * `BUG=forgets-splits` it restarts with a single range, and splits that across the old boundaries.
 *
 * The demo's planted bugs are not used, because they show in scans and seldom in events.
 */
import type { Value } from 'dsp-harness';
import { openJournal } from '../../programs/shared/journal.ts';
import type { Write } from '../../programs/shared/registers.ts';
import { serve } from '../../programs/shared/serve.ts';

type Request =
  | { readonly key: string; readonly value: Value }
  | { readonly from: string; readonly to: string };

const keysPerRangeMax = 8;

const writes = openJournal<Write>();
const splits = openJournal<string>('splits');
const values = new Map(writes.records);
/** The first key of each range, in order. */
const starts = ['', ...(process.env['BUG'] === 'forgets-splits' ? [] : splits.records)].toSorted();

const keysBetween = (from: string, to: string | undefined): string[] =>
  [...values.keys()].filter((key) => key >= from && (to === undefined || key < to)).toSorted();

function splitIfTooLarge(key: string): void {
  const index = starts.findLastIndex((start) => start <= key);
  const range = starts[index]!;
  const keys = keysBetween(range, starts[index + 1]);
  if (keys.length <= keysPerRangeMax) return;
  const at = keys[Math.floor(keys.length / 2)]!;
  splits.append(at);
  starts.splice(index + 1, 0, at);
  console.log(JSON.stringify({ dsp: 'range-split', range, at, keys: keys.length }));
}

console.log(JSON.stringify({ dsp: 'invariant-promised', name: 'ranges-do-not-overlap' }));
serve<Request>((request, reply) => {
  if ('from' in request) {
    const rows = keysBetween(request.from, request.to).map((key) => [key, values.get(key)]);
    return reply(200, rows);
  }
  writes.append([request.key, request.value]);
  values.set(request.key, request.value);
  splitIfTooLarge(request.key);
  reply(200, true);
});
