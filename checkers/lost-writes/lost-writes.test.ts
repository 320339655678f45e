import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { scaled } from '../../test/support/size.ts';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { makeChecker } from '../registry.ts';
import {
  call,
  caughtUp,
  fault,
  finalReads,
  kindsIn,
  read,
  staleRead,
  write,
} from './runs.fixture.ts';

const registers = makeChecker({ checker: 'linearizable', options: { model: 'cas-register' } });
const kindsOf = async (...entries: RecordedEntry[][]) =>
  kindsIn(await checkHistory(registers, entries.flat()));
const endsWith = (value: unknown) => [finalReads, read('x', value), read('x', value, 'n2')].flat();

describe('a write is lost', () => {
  test('if nodes that have caught up lack it at the end', async () => {
    const result = await checkHistory(
      registers,
      [write('x', 1), caughtUp(), endsWith(null)].flat(),
    );
    expect(result.summary).toMatch(
      /^lost write of key x: client 1 read null, .* after the write of 1 was ack/,
    );
    expect(result.findings).toMatchObject([
      { title: 'lost write', entries: [9, 0], details: { blocked: 9, smallest: true } },
    ]);
  });

  test('even if its key is written again after the final reads', async () => {
    expect(
      await kindsOf(write('x', 1), caughtUp(), endsWith(null), write('x', 2), read('x', 2)),
    ).toEqual(['lost write']);
  });

  test('behind stale reads of the same key and of many others', async () => {
    const others = Array.from({ length: 300 }, (_, i) => staleRead(`k${i}`));
    expect(await kindsOf(...others, staleRead('x'), fault, caughtUp(), endsWith(null))).toEqual([
      'stale read',
      'lost write',
    ]);
  });

  test.each(['ok', 'info'] as const)(
    'if a node goes back to a write that ended %s',
    async (type) => {
      const [invoke, completion] = call('write', 'x', 1, 'n1', 5);
      const old = [invoke!, { ...completion!, type }, ...read('x', 1)];
      const entries = [old, write('x', 2), read('x', 2), caughtUp(), endsWith(1)].flat();
      expect((await checkHistory(registers, entries)).findings).toMatchObject([
        { title: 'lost write', details: { smallest: true } },
      ]);
    },
  );
});

describe('no write is lost', () => {
  test.each([
    ['a follower lacks it', [caughtUp(), finalReads, read('x', 1), read('x', null, 'n2')]],
    [
      'only a follower was asked',
      [caughtUp(), finalReads, read('fresh', 1), read('x', null, 'n2')],
    ],
    ['all nodes lag', [write('y', 1), endsWith(null)]],
    ['all nodes replay their logs', [caughtUp(), fault, endsWith(null)]],
    ['it comes back', [fault, caughtUp(), read('x', null), read('x', null, 'n2'), endsWith(1)]],
    ['the run has no final reads', [caughtUp(), read('x', null), read('x', null, 'n2')]],
    ['the old value may be cached', [read('x', 1), write('x', 2), caughtUp(), endsWith(1)]],
  ])('if %s', async (_, entries) => {
    expect(await kindsOf(write('x', 1), ...entries)).toEqual(['stale read']);
  });

  const event = fc.record({
    kind: fc.constantFrom('write', 'read', 'apply', 'apply', 'restart'),
    key: fc.constantFrom('x', 'y', 'z'),
    node: fc.constantFrom('n1', 'n2'),
  });
  const events = fc.array(event, { minLength: 20, maxLength: 60 });

  test.prop([events, events], { numRuns: scaled(2000) })(
    'by nodes that apply one log with any delay',
    async (load, ending) => {
      const log: string[] = [];
      const applied = { n1: 0, n2: 0 };
      const perform = ({ kind, key, node }: (typeof load)[number]): RecordedEntry[] => {
        if (kind === 'write') return write(key, log.push(key));
        if (kind === 'read')
          return read(key, log.slice(0, applied[node]).lastIndexOf(key) + 1 || null, node);
        applied[node] = kind === 'restart' ? 0 : Math.min(log.length, applied[node] + 1);
        return kind === 'restart' ? fault : [];
      };
      const entries = [...load.map(perform), finalReads, ...ending.map(perform)];
      expect(await kindsOf(...entries)).not.toContain('lost write');
    },
  );
});

describe('two concurrent operations that contradict each other', () => {
  const together = (f: string, a: unknown, b: unknown): RecordedEntry[] =>
    [...call(f, 'x', a, 'n1', 2), ...call(f, 'x', b, 'n2', 3)].toSorted((x, y) =>
      x.type.localeCompare(y.type),
    );

  test('count as a stale read if they are reads, and the run has other stale reads', async () => {
    const entries = [together('write', 1, 2), together('read', 1, 2), finalReads];
    expect(await kindsOf(...entries)).toEqual(['contradiction']);
    expect(await kindsOf(staleRead('y'), ...entries)).toEqual(['stale read']);
  });

  test('stay a contradiction if they are updates', async () => {
    expect(await kindsOf(staleRead('x'), together('cas', [1, 2], [1, 3]), finalReads)).toEqual([
      'stale read',
      'contradiction',
    ]);
  });
});

const transaction = (f: string, key: string, value: unknown) =>
  call('txn', 'all', [[f, key, value]], 'n1', f === 'r' ? 1 : 0);
const strict = { consistency: 'strict-serializable' };

describe.each([
  {
    checker: 'counter',
    options: {},
    store: (key: string) => call('add', key, 1),
    load: (key: string, isStored: boolean) => read(key, Number(isStored)),
  },
  {
    checker: 'list-append',
    options: strict,
    store: (key: string) => transaction('append', key, 1),
    load: (key: string, isStored: boolean) => transaction('r', key, isStored ? [1] : []),
  },
  {
    checker: 'rw-register',
    options: strict,
    store: (key: string) => transaction('w', key, 1),
    load: (key: string, isStored: boolean) => transaction('r', key, isStored ? 1 : null),
  },
])('after a stale read, $checker', ({ checker, options, store, load }) => {
  test.each([
    ['reports a lost write', { hasLater: true, hasWrite: false }, true],
    ['reports none if the write arrives', { hasLater: true, hasWrite: true }, false],
    ['reports none if the node lags', { hasLater: false, hasWrite: false }, false],
  ])('%s', async (_, { hasLater, hasWrite }, isLost) => {
    const entries = [
      store('x'),
      load('x', false),
      store('y'),
      finalReads,
      load('y', hasLater),
      load('x', hasWrite),
    ];
    const result = await checkHistory(makeChecker({ checker, options }), entries.flat());
    expect(result.verdict.verdict).toBe('invalid');
    expect(kindsIn(result).includes('lost-write')).toBe(isLost);
  });
});
