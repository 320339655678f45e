import { describe, expect, test } from 'vitest';
import { judged, verdictOf } from '../claims/reference.fixture.ts';

/** A client's operation, which returns the value and the timestamp of its write. */
const did = (client: number, key: string, f: 'read' | 'write', value: number, time: number) => [
  `${client} invoke ${key}:${f} ${f === 'read' ? 'null' : value}`,
  `${client} ok ${key}:${f} [${value},${time}]`,
];

describe('causal-times', () => {
  const cause = did(0, 'x', 'write', 1, 50);

  test('a write is stamped later than what its client had read', async () => {
    const seen = [...cause, ...did(1, 'x', 'read', 1, 50)];
    expect(await judged('causal-times', [...seen, ...did(1, 'y', 'write', 2, 8)])).toMatchObject({
      verdict: { verdict: 'invalid', kind: 'safety' },
      summary: 'client 1 wrote at time 8, after it had read a write of time 50',
      findings: [{ type: 'timestamp-before-cause', entries: [4, 2] }],
    });
    expect(await verdictOf('causal-times', [...seen, ...did(1, 'y', 'write', 2, 51)])).toBe(
      'valid',
    );
  });

  test('and later than what its client had written', async () => {
    const again = (time: number) => [
      ...cause,
      ...did(1, 'x', 'read', 1, 50),
      ...did(0, 'y', 'write', 2, time),
    ];
    for (const timesAlone of [false, true])
      expect(await verdictOf('causal-times', again(50), { timesAlone })).toMatch(
        /timestamp-before-cause/,
      );
    expect(await verdictOf('causal-times', again(51))).toBe('valid');
  });

  test('writes that do not know of each other may have any times', async () => {
    const apart = [
      ...cause,
      ...did(1, 'y', 'write', 2, 8),
      ...did(1, 'y', 'read', 2, 8),
      ...did(1, 'y', 'write', 3, 9),
    ];
    expect(await verdictOf('causal-times', apart)).toBe('valid');
  });

  test('a value that is older than its cause is found too, whatever its time', async () => {
    const lines = [
      ...cause,
      ...did(0, 'x', 'write', 2, 51),
      ...did(0, 'y', 'write', 3, 52),
      ...did(1, 'y', 'read', 3, 52),
      ...did(1, 'x', 'read', 1, 50),
    ];
    expect(await verdictOf('causal-times', lines)).toMatch(/causally-stale-read/);
    expect(await verdictOf('causal-times', lines, { timesAlone: true })).toBe('valid');
  });

  test('where no client wrote after it had observed a write, nothing is claimed', async () => {
    expect(await verdictOf('causal-times', cause)).toBe('unknown (vacuous)');
  });
});
