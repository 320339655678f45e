import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Assigned } from '../fixed-partitions/assigned.ts';
import { cutScanBugs, spanToReadBugs } from './bugs.ts';
import { cutScan, isInSpan, spanToRead, type CutScan, type KeySpan } from './scan-pieces.ts';

const map = ['', 'g', 'p'].map((start): Assigned => ({ start, change: 1, owner: 'n4' as NodeId }));

const cut = (part: CutScan, from: string, until: string | null) =>
  part(map, { from, until }).map(({ partition, ...span }) => [
    partition.start,
    span.from,
    span.until,
  ]);

describe('a scan', () => {
  test('is divided at the starts of ranges, without gap or overlap', () => {
    expect(cut(cutScan, 'c', 'r')).toEqual([
      ['', 'c', 'g'],
      ['g', 'g', 'p'],
      ['p', 'p', 'r'],
    ]);
    expect(cut(cutScan, '', null).at(-1)).toEqual(['p', 'p', null]);
  });

  test('asks no range that has none of its keys', () => {
    expect(cut(cutScan, 'h', 'p')).toEqual([['g', 'h', 'p']]);
    expect(cut(cutScan, 'h', 'h')).toEqual([]);
  });

  test('has the first key of a span, and not its end', () => {
    const span: KeySpan = { from: 'c', until: 'g' };
    expect(['b', 'c', 'f', 'g'].filter((key) => isInSpan(span, key))).toEqual(['c', 'f']);
    expect(isInSpan({ from: 'c', until: null }, 'z')).toBe(true);
  });

  test('reads all of a span that was split since', () => {
    expect(spanToRead(map, { from: 'c', until: 'r' })).toEqual({ from: 'c', until: 'r' });
  });
});

describe('planted bugs', () => {
  test('lose-split-key passes over the first key of a new range', () => {
    const { part } = cutScanBugs['lose-split-key'];
    const spans = part(map, { from: 'c', until: 'r' });
    expect(spans.some((span) => isInSpan(span, 'g'))).toBe(false);
    expect(['c', 'f', 'h'].every((key) => spans.some((span) => isInSpan(span, key)))).toBe(true);
  });

  test('scan-skips-new-range ends at the first start within the span', () => {
    const { part } = spanToReadBugs['scan-skips-new-range'];
    expect(part(map, { from: 'c', until: 'r' })).toEqual({ from: 'c', until: 'g' });
    expect(part(map, { from: 'h', until: 'i' })).toEqual({ from: 'h', until: 'i' });
    expect(part(map, { from: 'q', until: null })).toEqual({ from: 'q', until: null });
  });
});
