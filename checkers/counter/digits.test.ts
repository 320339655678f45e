import { describe, expect, test } from 'vitest';
import { judged, verdictOf } from '../claims/reference.fixture.ts';

const add = (process: number, amount: number, outcome: string) => [
  `${process} invoke add ${amount}`,
  `${process} ${outcome} add ${amount}`,
];
const read = (value: number) => ['9 invoke read', `9 ok read ${value}`];

describe('amounts that are distinct powers of three', () => {
  const adds = [...add(0, 1, 'ok'), ...add(0, 3, 'fail'), ...add(0, 9, 'ok')];
  const timedOut = [...add(1, 81, 'info'), ...add(2, 243, 'info')];

  test.each([
    [19, 'counter-too-high', 'counts the add of 9 twice'],
    [172, 'counter-too-high', 'counts the add of 81 twice'],
    [13, 'counter-too-high', 'counts the failed add of 3'],
    [82, 'counter-too-low', 'lacks the acknowledged add of 9'],
    [37, 'counter-too-high', 'is not a sum of the adds'],
  ])('explain a read of %i within its bounds', async (value, type, why) => {
    expect(await judged('counter', [...adds, ...timedOut, ...read(value)])).toMatchObject({
      verdict: { verdict: 'invalid' },
      findings: [{ type, summary: `client 9 read ${value}, which ${why}` }],
    });
  });

  test('allow exactly the sums of the acknowledged adds and any unknown ones', async () => {
    const allowed: number[] = [];
    for (let value = 0; value <= 340; value++) {
      const lines = [...adds, ...timedOut, ...read(value), ...add(0, 27, 'ok')];
      if ((await verdictOf('counter', lines)) === 'valid') allowed.push(value);
    }
    expect(allowed).toEqual([10, 91, 253, 334]);
  });

  test('allow a stale read to lack an acknowledged add, but not to count one twice', async () => {
    const stale = (value: number) =>
      verdictOf('counter', [...adds, ...read(value), ...read(10)], { eventual: true });
    expect(await stale(9)).toBe('valid');
    expect(await stale(2)).toBe('invalid (safety): counter-too-high');
  });
});

describe('other amounts', () => {
  test('get a note if an unknown add may have hidden a duplicate', async () => {
    const lines = [...add(1, 4, 'info'), ...add(0, 2, 'ok'), ...add(0, 5, 'ok'), ...read(9)];
    expect(await judged('counter', lines)).toMatchObject({
      verdict: { verdict: 'valid' },
      findings: [
        {
          type: 'wide-bounds',
          kind: 'note',
          summary: 'the bounds were too wide to show a duplicate of 1 of 3 adds',
        },
      ],
    });
  });

  test('get the note if unknown adds may hide duplicates of each other', async () => {
    const lines = [...add(0, 5, 'ok'), ...add(1, 2, 'info'), ...add(2, 2, 'info'), ...read(9)];
    expect(await verdictOf('counter', lines)).toBe('valid: wide-bounds');
  });

  test('get no note if a read with narrow bounds came first', async () => {
    const lines = [...add(0, 2, 'ok'), ...read(2), ...add(1, 4, 'info'), ...read(2)];
    expect(await verdictOf('counter', lines)).toBe('valid');
  });
});

const adds = ['0 invoke add 1', '0 ok add 1', '0 invoke add 3', '0 ok add 3'];

test('a read beyond its bounds names the add that counts twice, and none if no add explains it', async () => {
  expect(await judged('counter', [...adds, '1 invoke read', '1 ok read 7'])).toMatchObject({
    findings: [{ entries: [4, 2], story: ['That sum counts the add of 3 twice.'] }],
  });
  expect(await judged('counter', [...adds, '1 invoke read', '1 ok read 13'])).toMatchObject({
    findings: [{ entries: [4] }],
  });
});

test('an add that seems lost may have been applied three times, unless the next one is certain', async () => {
  const storyAfter = async (outcome: string, sum: number) => {
    const lines = [
      ...adds,
      '0 invoke add 9',
      `0 ${outcome} add 9`,
      '1 invoke read',
      `1 ok read ${sum}`,
    ];
    return (await judged('counter', lines)).findings[0]!.story;
  };
  expect(await storyAfter('info', 10)).toEqual([
    'The sum is the same if the add of 3 was applied three times.',
  ]);
  expect(await storyAfter('ok', 10)).toEqual(['That sum lacks the acknowledged add of 3.']);
});
