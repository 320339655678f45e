import { describe, expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import type { CheckResult } from '../../../src/core/findings/verdict.ts';
import { checkSteps, judged, overlapping, txns } from '../check.fixture.ts';
import { type Oracle, oracleOf } from '../oracle.fixture.ts';
import { shuffledHistories } from '../shuffled.fixture.ts';

/** x was not read before it was written, so neither version is known to be the later one. */
const oneClientWrites = overlapping([
  '0 ok: w x 1',
  '0',
  '0 ok: w x 2, w y 2',
  '0',
  '1 ok: r x 1, r y 2',
  '1',
]);

const at = (consistency: string, history = oneClientWrites): Promise<CheckResult> =>
  judged('rw-register', history, { consistency });

describe('an unobserved order of versions', () => {
  test('is demanded by what a third read, and then there is read skew in any order', async () => {
    const result = await at('strong-session-serializable');
    expect(result).toMatchObject({
      verdict: { verdict: 'invalid', kind: 'safety' },
      isolation: { anomalyTypes: ['G-single-item-process'] },
      findings: [{ entries: [2, 0, 4] }],
    });
    expect(result.findings[0]!.story![0]).toContain(
      'T4 came after T2, which wrote key "x", and read 1 of it from T0, which is therefore the later',
    );
    expect(checkSteps(result)).toBe(1);
  });

  test('is possible where the level does not ask for the order of a client', async () => {
    expect((await at('serializable')).verdict).toEqual({ verdict: 'valid' });
  });

  test('may contradict real time alone', async () => {
    const inTurn = txns('ok: w x 1', 'ok: w x 2, w y 1', 'ok: r x 1, r y 1');
    expect(await at('strict-serializable', inTurn)).toMatchObject({
      verdict: { verdict: 'invalid' },
      isolation: { anomalyTypes: ['G-single-item-realtime'] },
    });
    expect((await at('strong-session-serializable', inTurn)).verdict.verdict).toBe('valid');
  });
});

const runs = scaled(2000);
const histories = shuffledHistories('forced', runs, 10);

const questions: readonly [level: string, holds: (oracle: Oracle) => boolean][] = [
  ['serializable', (oracle) => oracle.serializable('any')],
  ['repeatable-read', (oracle) => oracle.serializable('any')],
  ['strong-session-serializable', (oracle) => oracle.serializable('session')],
  ['strict-serializable', (oracle) => oracle.serializable('realtime')],
  ['snapshot-isolation', (oracle) => oracle.snapshotIsolated('any')],
  ['strong-session-snapshot-isolation', (oracle) => oracle.snapshotIsolated('session')],
  ['strong-snapshot-isolation', (oracle) => oracle.snapshotIsolated('realtime')],
];

describe('small histories of every kind', () => {
  test.each(questions)('are never invalid for %s if an order explains them', async (...of) => {
    const [level, holds] = of;
    for (const history of histories) {
      const { verdict } = await at(level, history);
      if (verdict.verdict === 'invalid')
        expect(holds(oracleOf(history)), JSON.stringify(history.entries)).toBe(false);
    }
  });

  test('that are not causal are not serializable in the order of clients: none is undecided', async () => {
    let violations = 0;
    for (const history of histories) {
      const weak = await judged('weak-isolation', history);
      if (weak.verdict.verdict !== 'invalid') continue;
      violations += 1;
      const { verdict } = await at('strong-session-serializable', history);
      expect(verdict, JSON.stringify(history.entries)).toMatchObject({ verdict: 'invalid' });
    }
    expect(violations).toBeGreaterThan(runs / 50);
  });
});
