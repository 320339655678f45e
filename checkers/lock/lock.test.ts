import { describe, expect, test } from 'vitest';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { makeChecker } from '../registry.ts';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { nsPerMs } from '../../src/core/time.ts';

/** `1 acquire ok 7` is an entry of process 1; entries are a millisecond apart. */
function entries(...lines: readonly string[]): RecordedEntry[] {
  return lines.map((line, at) => {
    const [process, f, type = 'invoke', value = 'null'] = line.split(' ') as [
      string,
      string,
      RecordedEntry['type']?,
      string?,
    ];
    return {
      process: Number(process),
      f,
      type,
      key: 'a',
      value: JSON.parse(value) as unknown,
      timeNs: at * nsPerMs,
    };
  });
}

const check = (lines: readonly string[], options: object = {}) =>
  checkHistory(makeChecker({ checker: 'lock', options: { ...options } }), entries(...lines));
const verdict = async (...args: Parameters<typeof check>) =>
  describeVerdict((await check(...args)).verdict);

const held = (process: number, token: unknown = true) => [
  `${process} acquire`,
  `${process} acquire ok ${JSON.stringify(token)}`,
];
const released = (process: number) => [`${process} release`, `${process} release ok`];

describe('a lock', () => {
  test('that is handed from one client to the next is right', async () => {
    expect(await verdict([...held(1), ...released(1), ...held(2), ...released(2)])).toBe('valid');
  });

  test('may be given to another as soon as its holder asks to release it', async () => {
    expect(await verdict([...held(1), '1 release', ...held(2), '1 release ok'])).toBe('valid');
  });

  test('with two holders is named with both', async () => {
    const result = await check([...held(1), ...held(2), ...released(1), ...released(2)]);
    expect(result).toMatchObject({
      verdict: { verdict: 'invalid', kind: 'safety' },
      findings: [{ type: 'held-by-two', entries: [0, 2] }],
    });
    expect(result.findings[0]!.details).toEqual({
      periods: [
        { invokeIndex: 0, process: 1, description: 'held the lock', fromNs: 1e6, untilNs: 4e6 },
        { invokeIndex: 2, process: 2, description: 'held the lock', fromNs: 3e6, untilNs: 6e6 },
      ],
    });
    expect(result.summary).toContain('clients 1 and 2 held the lock at the same time');
  });

  test('was not held by a client that was refused, or that got no response', async () => {
    const refused = ['2 acquire', '2 acquire fail'];
    const unknown = ['3 acquire', '3 acquire info'];
    expect(await verdict([...held(1), ...refused, ...unknown, ...released(1)])).toBe('valid');
  });

  test('that is never released stays held', async () => {
    const again = [...held(1), ...held(2), ...held(3)];
    expect(await verdict(again, { endsWith: 'release' })).toBe('invalid (safety)');
  });

  test('is still held after a release that did not happen', async () => {
    const lost = [...held(1), '1 release', '1 release fail', ...held(2)];
    expect(await verdict(lost, { endsWith: 'release' })).toBe('invalid (safety)');
    expect(await verdict([...held(1), '1 release', '1 release info', ...held(2)])).toBe('valid');
  });

  test('that a client acquires again after it had lost it is not held by two', async () => {
    const again = [...held(1), '1 release', '1 release fail', ...held(1), ...released(1)];
    expect(await verdict([...again, ...held(2)])).toBe('valid');
    expect(await verdict([...again, ...held(2)], { endsWith: 'release' })).toBe('valid');
  });

  test('may have ended with its holder’s session: then the user has to say whether it does', async () => {
    const lost = [...held(1), ...held(2), '1 release', '1 release fail', ...released(2)];
    const result = await check(lost);
    expect(result.verdict).toEqual({ verdict: 'unknown', reason: 'undecided' });
    expect(result.summary).toContain(
      '1 and 2 held the lock at the same time, unless the lock ends',
    );
    expect(await verdict(lost, { endsWith: 'session' })).toBe('valid');
    expect(await verdict(lost, { endsWith: 'release' })).toBe('invalid (safety)');
  });

  test('that was never acquired is unknown', async () => {
    expect(await verdict(['1 acquire', '1 acquire fail'])).toBe('unknown (vacuous)');
  });
});

describe('a lease', () => {
  const twoHolders = [...held(1), ...held(2), ...released(1), ...released(2)];

  test('ends by itself: another client may hold the lock then', async () => {
    expect(await verdict(twoHolders, { leaseMs: 3 })).toBe('valid');
    expect(await verdict(twoHolders, { leaseMs: 4 })).toBe('invalid (safety)');
  });
});

test('a holder that outlives its lease and does not notice shares the lock with the next', async () => {
  const shared = [...held(1), ...held(2), ...released(1), ...released(2)];
  const unaware = { leaseMs: 3, reliesUntilRelease: true };
  expect(await verdict(shared, unaware)).toBe('invalid (safety)');
  const aware = [...held(1), ...held(2), '1 release', '1 release ok 3', ...released(2)];
  expect(await verdict(aware, unaware)).toBe('valid');
  const gone = [...held(1), ...held(2), ...released(2)];
  expect(await verdict(gone, unaware)).toBe('valid');
});

describe('a lease that its holder lost', () => {
  const lostAfter = (ms: number) => [
    ...held(1),
    ...held(2),
    '1 release',
    `1 release ok ${ms}`,
    ...released(2),
  ];

  test('was held for as long as the holder says, from when it asked', async () => {
    expect(await verdict(lostAfter(3))).toBe('valid');
    expect(await verdict(lostAfter(4))).toBe('invalid (safety)');
  });
});

describe('writes with fencing tokens', () => {
  const written = (process: number, token: number) => [
    `${process} write`,
    `${process} write ok ${token}`,
  ];
  const bothHeld = [...held(1, 7), ...released(1), ...held(2, 8)];

  test('may come late, unless a newer token was accepted before', async () => {
    expect(await verdict([...bothHeld, ...written(1, 7), ...written(2, 8)])).toBe('valid');
    const result = await check([...bothHeld, ...written(2, 8), ...written(1, 7)]);
    expect(result.findings).toMatchObject([{ type: 'stale-token-accepted', entries: [6, 8] }]);
    expect(result.summary).toContain(
      'a write of client 1 with the fencing token 7 was accepted after one with 8',
    );
  });

  test('are all that counts where the store has to keep late holders out', async () => {
    const overlapping = [...held(1, 7), ...held(2, 8)];
    const inOrder = [...overlapping, ...written(1, 7), ...written(2, 8)];
    expect(await verdict(inOrder, { endsWith: 'release' })).toBe('invalid (safety)');
    const result = await check(inOrder, { mayOverlap: true });
    expect(result.summary).toBe('2 writes accepted, none with an outdated token');
    const late = [...overlapping, ...written(2, 8), ...written(1, 7)];
    expect(await verdict(late, { mayOverlap: true })).toBe('invalid (safety)');
    expect(await verdict(overlapping, { mayOverlap: true })).toBe('unknown (vacuous)');
  });

  test('end no hold', async () => {
    const late = [...held(1, 7), ...written(1, 7), ...held(2, 8), ...released(1)];
    expect(await verdict(late)).toBe('invalid (safety)');
  });
});

describe('fencing tokens', () => {
  test('grow from holder to holder', async () => {
    expect(await verdict([...held(1, 7), ...released(1), ...held(2, 8), ...released(2)])).toBe(
      'valid',
    );
  });

  test('that do not grow are named', async () => {
    const result = await check([...held(1, 7), ...released(1), ...held(2, 7), ...released(2)]);
    expect(result.findings).toMatchObject([{ type: 'stale-token' }]);
    expect(result.summary).toContain('client 2 got the fencing token 7 after 7 had been granted');
  });

  test('may come in any order to clients that asked at the same time', async () => {
    const racing = ['1 acquire', '2 acquire', '1 acquire ok 8', '1 release', '2 acquire ok 7'];
    expect(await verdict(racing)).toBe('valid');
  });
});
