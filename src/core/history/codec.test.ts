import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { DspError } from '../errors.ts';
import { decodeEntries, decodeHeader, encodeEntry, encodeHeader } from './codec.ts';
import type { Entry, HistoryHeader } from './entry.ts';

const header: HistoryHeader = {
  format: 'dsp-history',
  version: 1,
  originNs: 123,
  startedAt: '2026-11-01T12:00:00.000Z',
};

const entries: readonly Entry[] = [
  { index: 0, timeNs: 0, process: 'phase', type: 'info', f: 'load', value: null },
  { index: 1, timeNs: 5, process: 0, type: 'invoke', f: 'write', key: 3, value: 7 },
  { index: 2, timeNs: 9, process: 0, type: 'info', f: 'write', key: 3, value: 7, error: 'timeout' },
  {
    index: 3,
    timeNs: 9,
    process: 'nemesis:kill',
    type: 'ok',
    f: 'start',
    value: { nodes: ['n1'] },
  },
];

const text = encodeHeader(header) + entries.map(encodeEntry).join('');

const source = 'history.jsonl';

function decode(text: string) {
  const lines = text.split('\n').slice(0, -1);
  return {
    header: decodeHeader(lines[0] ?? '', source),
    entries: [...decodeEntries(lines, source)],
  };
}

const refusal = (broken: string): DspError => {
  try {
    decode(broken);
  } catch (thrown) {
    if (thrown instanceof DspError) return thrown;
    throw thrown;
  }
  return expect.unreachable('the text was expected to be refused');
};

describe('the codec', () => {
  test('reads back what it wrote', () => {
    expect(decode(text)).toEqual({ header, entries });
  });

  test.each([
    ['a line that is no JSON', 'nonsense', 'history.jsonl:3: is not JSON'],
    ['a line that is no object', '[1]', 'history.jsonl:3: is not a JSON object'],
    ['a gap in the indexes', { index: 5 }, 'history.jsonl:3: index is 5: expected 1'],
    ['a type that is none', { type: 'maybe' }, 'history.jsonl:3: type is "maybe"'],
    ['a time that is no number', { timeNs: '5' }, 'history.jsonl:3: timeNs is not a number'],
    ['a function that is no text', { f: 5 }, 'history.jsonl:3: f is not a string'],
    ['a process that is nobody', { process: '0' }, 'history.jsonl:3: process is "0"'],
    ['a client that is no whole number', { process: 0.5 }, 'history.jsonl:3: process is 0.5'],
    ['a key that is a structure', { key: [1] }, 'history.jsonl:3: key is neither'],
    ['an error that is no text', { error: 5 }, 'history.jsonl:3: error is not a string'],
  ])('%s is refused by its line', (_, change, sentence) => {
    const lines = text.split('\n');
    lines[2] = typeof change === 'string' ? change : JSON.stringify({ ...entries[1], ...change });
    const error = refusal(lines.join('\n'));
    expect(error.code).toBe('data');
    expect(error.message).toContain(sentence);
  });

  test('another version is refused by its number', () => {
    expect(refusal(text.replace('"version":1', '"version":2')).message).toContain(
      'history.jsonl:1: history version 2 is not known',
    );
  });

  test('any input gives a history or a data error', async () => {
    const line = fc.oneof(fc.string(), fc.json(), fc.constantFrom(...text.split('\n')));
    await fc.assert(
      fc.property(fc.array(line), fc.boolean(), (lines, withHeader) => {
        const any = (withHeader ? encodeHeader(header) : '') + lines.join('\n');
        try {
          expect(decode(any).entries).toBeInstanceOf(Array);
        } catch (thrown) {
          expect(thrown).toMatchObject({ name: 'DspError', code: 'data' });
        }
      }),
    );
  });
});
