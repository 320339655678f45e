import { describe, expect, test } from 'vitest';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { availability } from './checker.ts';

const operations: RecordedEntry[] = ['read', 'write'].flatMap((f) => [
  { process: 0, type: 'invoke', f, value: 1 },
  { process: 0, type: 'ok', f, value: 1 },
]);

/** A fault with operations during it, and the `effect` of its start and its stop. */
function fault(family: string, started?: unknown, stopped?: unknown): RecordedEntry[] {
  const process = `nemesis:${family}` as const;
  return [
    { process, type: 'invoke', f: 'start', value: {} },
    { process, type: 'ok', f: 'start', value: { effect: started } },
    ...operations,
    { process, type: 'invoke', f: 'stop', value: null },
    { process, type: 'ok', f: 'stop', value: { effect: stopped } },
  ];
}

async function check(...faults: readonly RecordedEntry[][]) {
  const { verdict, summary, findings } = await checkHistory(availability, faults.flat());
  const notes = findings.filter(({ type }) => type === 'no-effect').map((each) => each.summary);
  return { verdict: describeVerdict(verdict), summary, notes };
}

const hit = { hit: true };
const silent = fault('partition', 'pending', { hit: false, why: 'no traffic was cut' });
const unused = fault('power-loss', 'pending', {
  hit: false,
  why: 'unused',
  dataFolderUnused: true,
});

describe('a fault', () => {
  test.each([
    ['hit something at once', fault('partition', hit)],
    ['hit something before it was healed', fault('partition', 'pending', hit)],
    ['has no recorded effect, as in older runs', fault('partition')],
  ])('counts if it %s', async (_, entries) => {
    expect(await check(entries)).toMatchObject({ verdict: 'valid', notes: [] });
  });

  test.each([
    ['hit nothing', silent, 'partition had no effect: no traffic was cut'],
    ['was never measured', fault('partition', 'pending'), 'could not be measured'],
  ])('does not count if it %s', async (_, entries, cause) => {
    expect(await check(entries)).toMatchObject({
      verdict: 'unknown (vacuous)',
      summary: expect.stringContaining(cause) as string,
    });
  });

  test('does not get the effect of a later one', async () => {
    const unhealed = fault('partition', 'pending').slice(0, -2);
    const later = fault('partition', 'pending', hit).filter(({ process }) => process !== 0);
    expect(await check(unhealed, later)).toMatchObject({ verdict: 'unknown (vacuous)' });
  });
});

describe('a nemesis', () => {
  test('needs only one fault that hit something', async () => {
    expect(await check(unused, fault('power-loss', hit))).toMatchObject({
      verdict: 'valid',
      notes: [],
    });
  });

  test('without any effect is a note if another one had an effect', async () => {
    expect(await check(silent, fault('kill'))).toMatchObject({
      verdict: 'valid',
      notes: ['partition had no effect: no traffic was cut'],
    });
  });

  test('whose faults were all skipped is a note too', async () => {
    const skipped: RecordedEntry[] = [
      { process: 'nemesis:partition', type: 'invoke', f: 'start', value: {} },
      {
        process: 'nemesis:partition',
        type: 'fail',
        f: 'start',
        value: { evidence: { why: 'alone' } },
      },
    ];
    expect(await check(skipped, fault('kill'))).toMatchObject({
      verdict: 'valid',
      notes: ['partition had no effect: alone'],
    });
  });

  test('that found the data folder unused makes the run unknown, whatever others hit', async () => {
    expect(await check(unused, silent, fault('kill'))).toMatchObject({
      verdict: 'unknown (vacuous)',
      summary: expect.stringMatching(/^power-loss had no effect: unused; \d/) as string,
    });
  });
});
