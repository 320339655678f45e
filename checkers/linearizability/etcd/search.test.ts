import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CheckResult } from '../../../src/core/findings/verdict.ts';
import { parseHistory } from '../../../src/store/formats/read-history.ts';
import { scaled } from '../../../test/support/size.ts';
import { checkHistory } from '../../check-history.ts';
import { linearizable } from '../checker.ts';
import type { EngineName } from '../engines.ts';
import { etcdReport, type EtcdRecord, type EtcdReport, textOf } from './report.fixture.ts';

const check = (report: EtcdReport, engine: EngineName = 'dsp'): Promise<CheckResult> =>
  checkHistory(
    linearizable('etcd', { engine, counterexamples: engine === 'dsp' }),
    parseHistory(textOf(report), 'report', 'porcupine-json'),
  );

const busy = { requests: 1500, failing: 0.15, overlap: 4, keys: 10, seed: 7 };

function changed(report: EtcdReport, at: number, change: Partial<EtcdRecord>): EtcdReport {
  return { ...report, records: report.records.with(at, { ...report.records[at]!, ...change }) };
}

type Rows = NonNullable<EtcdRecord['Output']['Range']>['KVs'];

function withRows(Output: EtcdRecord['Output'], change: (rows: Rows) => Rows): Partial<EtcdRecord> {
  const KVs = change(Output.Range?.KVs ?? []);
  const Range = { KVs, Count: KVs.length };
  return Output.Range === undefined ? {} : { Output: { ...Output, Range } };
}

test.each([
  ['watches', true],
  ['reads alone', false],
])('hundreds of failed writes are put in order by %s', async (_, isWatched) => {
  const report = etcdReport(busy);
  const { verdict, figures } = await check(isWatched ? report : { ...report, events: [] });
  expect(verdict.verdict).toBe('valid');
  expect(figures!['searchSteps']).toBeLessThan((isWatched ? 1 : 20) * busy.requests);
});

test('a wrong row behind hundreds of failed writes is found, with the write that it misses', async () => {
  const report = etcdReport(busy);
  const acknowledged = new Set(
    report.records.flatMap(({ Output }) => ('Txn' in Output ? [Output.Revision] : [])),
  );
  const at = report.records.findLastIndex(({ Output }) => {
    const row = Output.Range?.KVs[0];
    return row?.Value.Value !== undefined && acknowledged.has(row.ModRevision);
  });
  const { Output } = report.records[at]!;
  const [first, ...rest] = Output.Range!.KVs;
  const Range = { ...Output.Range, KVs: [{ ...first!, Value: { Value: 'old' } }, ...rest] };
  const { verdict, summary, findings } = await check(
    changed(report, at, { Output: { ...Output, Range } }),
  );
  expect(verdict.verdict).toBe('invalid');
  expect(summary).toContain(`has "old" of revision ${first!.ModRevision}`);
  expect(findings[0]!.entries).toHaveLength(2);
});

test('a revision that goes back is found without watches', async () => {
  const report = { ...etcdReport(busy), events: [] };
  const at = report.records.findIndex(({ Output }, place) => place > 1000 && Output.Range);
  const late = changed(report, at, { Call: 1e6, Return: 1e6 + 1 });
  expect((await check(late)).summary).toContain('the revision went back');
});

test('the verdict is that of the reference engine, also on damaged reports', async () => {
  const traffic = fc.record({
    requests: fc.integer({ min: 4, max: 14 }),
    failing: fc.constantFrom(0, 0.3, 0.6),
    overlap: fc.nat(3),
    keys: fc.integer({ min: 1, max: 2 }),
    seed: fc.nat(),
  });
  const verdicts = new Set<string>();
  await fc.assert(
    fc.property(
      traffic,
      fc.boolean(),
      fc.nat(6),
      fc.nat(),
      async (drawn, isWatched, damage, where) => {
        const whole = etcdReport(drawn);
        const at = where % drawn.requests;
        const { Output, Call } = whole.records[at]!;
        const moved = Math.max(0, Call + 10 * ((where % 7) - 3));
        const report = [
          whole,
          { ...whole, records: whole.records.toSpliced(at, 1) },
          changed(whole, at, { Call: moved, Return: moved + 1 }),
          changed(whole, at, { Output: { ...Output, Revision: 1 + (where % 5) } }),
          changed(whole, at, { Output: { Error: 'lost' }, Call: moved, Return: moved + 1 }),
          changed(
            whole,
            at,
            withRows(Output, (rows) => rows.slice(1)),
          ),
          changed(
            whole,
            at,
            withRows(Output, (rows) =>
              rows.map((row) => Object.assign({}, row, { ModRevision: 2 + (where % 3) })),
            ),
          ),
        ][damage]!;
        const checked = isWatched ? report : { ...report, events: [] };
        const { verdict } = await check(checked);
        expect(verdict).toEqual((await check(checked, 'porcupine')).verdict);
        expect(damage > 0 || verdict.verdict !== 'invalid').toBe(true);
        verdicts.add(verdict.verdict);
      },
    ),
    { numRuns: scaled(3000) },
  );
  expect([...verdicts]).toEqual(expect.arrayContaining(['valid', 'invalid']));
});

test.each([
  [{ CountOnly: true }, 'Range has the field "CountOnly"'],
  [{ Sort: { Order: 2 } }, 'Range has the field "Sort"'],
  [{ CountOnly: false, Sort: { Order: 0 } }, undefined],
])('a range with %j is refused only if the unknown field is set', async (fields, message) => {
  const Input = { Type: 'range', Range: { Start: 'a', ...fields } };
  const Output = { Range: { KVs: [] }, Revision: 1 };
  const checked = check({
    records: [{ ClientId: 0, Input, Call: 1, Output, Return: 2 }],
    events: [],
  });
  const result = await checked.then(({ verdict }) => verdict.verdict, String);
  expect(result).toContain(message ?? 'valid');
});
