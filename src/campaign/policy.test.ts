import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { check as judge } from '../../checkers/linearizability/check.fixture.ts';
import { linearizable } from '../../checkers/linearizability/checker.ts';
import { historyFrom } from '../../checkers/linearizability/histories.fixture.ts';
import { campaignOf, rowWith } from '../../test/support/campaign.ts';
import { invalidRun } from '../../test/support/judged-run.ts';
import { gateStatus } from '../cli/gate-status.ts';
import { junitXml } from '../report/text/junit.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { failureKindsOf } from './fingerprint.ts';
import { groupLine } from './groups.ts';
import { campaignJunit } from './junit.ts';
import { junitGate, readPolicy, type FailurePolicy } from './policy.ts';
import type { CampaignRow } from './row.ts';
import { openTally } from './summary.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-known-'));
afterAll(() => rmSync(folder, { recursive: true }));

function knowing(text: string, encoding: BufferEncoding = 'utf8'): FailurePolicy | undefined {
  writeFileSync(join(folder, 'known.txt'), text, encoding);
  return readPolicy(join(folder, 'known.txt'));
}
function summaryOf(
  policy: FailurePolicy | undefined,
  rows: readonly CampaignRow[],
  seeds = rows.length,
) {
  const tally = openTally(campaignOf({ seeds }), policy);
  for (const row of rows) tally.add(row);
  return tally.summary();
}
const status = (policy: FailurePolicy | undefined, row: CampaignRow, seeds = 1): number =>
  gateStatus(summaryOf(policy, [row], seeds).gate!);
const { verdict } = invalidRun('stale read of key 3');
const anyTitle = 'invalid linearizable not-linearizable';
const stale = `${anyTitle} stale read`;
const failed = (changes: Partial<VerdictFile> = {}): CampaignRow =>
  rowWith({ verdict: 'invalid', failureKinds: failureKindsOf({ ...verdict, ...changes }) });

test('runs of one kind are one group and one test case', () => {
  const sized = (seed: string, operations: number): CampaignRow => ({
    ...failed(),
    seed,
    counts: { ...verdict.counts, operations },
  });
  const summary = summaryOf(undefined, [sized('1', 9), sized('2', 5), sized('3', 7)]);
  expect(summary.groups.map(groupLine)).toEqual([
    `3 × ${stale} · first seed 1 · smallest run: seed 2, 5 operations`,
  ]);
  expect(campaignJunit(summary, 'c', '2.3.4').match(/<failure/g)).toHaveLength(1);
});

// Through the checker itself: rewording its headline must not outdate users' files.
test.each([
  ['stale read', 'read', 'read 1'],
  ['impossible read', 'read', 'read 7'],
  ['lost update', 'compare-and-set [1,3]', 'compare-and-set [1,3]'],
  ['impossible update', 'compare-and-set [7,3]', 'compare-and-set [7,3]'],
])(
  '%s has a fingerprint of its own, which replaces a line without a title',
  async (title, call, answer) => {
    const writes = [1, 2].flatMap((value) => [`0 invoke write ${value}`, `0 ok write ${value}`]);
    const history = historyFrom([...writes, `1 invoke ${call}`, `1 ok ${answer}`]);
    const row = failed({ checks: [await judge(linearizable('cas-register'), history)] });
    expect(summaryOf(knowing(anyTitle), [row]).gate).toMatchObject({
      passed: false,
      failing: [`${anyTitle} ${title}`],
      inexact: [anyTitle],
      gone: [],
    });
    expect(status(knowing(stale), row)).toBe(title === 'stale read' ? 0 : 1);
  },
);

test('the junit.xml of a run fails only for what is not excused', () => {
  const xml = (policy?: FailurePolicy): string =>
    junitXml([invalidRun('stale read')], junitGate(policy));
  for (const policy of [knowing(stale), readPolicy(undefined, 'error')]) {
    expect(xml(policy)).not.toContain('<failure');
    expect(xml(policy).match(/excused: \w+/g)).toEqual(['excused: linearizable']);
  }
  expect(xml(knowing(`${anyTitle} lost update`))).toContain('<failure');
  expect(xml()).toContain('<failure');
});

test.each([
  ['valid', false],
  ['invalid', false],
  ['unknown', true],
] as const)('whether a check that does not apply fails a run that is %s: %s', (word, fails) => {
  const vacuous = { verdict: 'unknown', reason: 'vacuous' } as const;
  const check = { checker: 'converged', verdict: vacuous, summary: '', findings: [] };
  const file: VerdictFile = {
    ...verdict,
    verdict: word,
    checks: [{ ...check, notApplicable: true }],
  };
  expect(junitXml([{ ...invalidRun(''), verdict: file }]).includes('<error')).toBe(fails);
  expect(failureKindsOf(file).some((kind) => kind.fingerprint.includes('converged'))).toBe(fails);
});

test.each(['utf8', 'utf16le'] as const)('known failures pass, from a file in %s', (encoding) => {
  const policy = knowing(`\ufeff# ticket 7\r\n  ${stale} \r\n\r\ninvalid set lost`, encoding);
  const summary = summaryOf(policy, [failed()]);
  expect(summary).toMatchObject({
    verdict: 'invalid',
    gate: { passed: true, known: [stale], gone: ['invalid set lost'] },
  });
  expect(campaignJunit(summary, 'c', '2.3.4')).not.toContain('<failure');
});

test('a known failure hides no new one, no error and no missing run', () => {
  const check = verdict.checks.find(({ findings }) => findings.length > 0)!;
  const findings = [...check.findings, { ...check.findings[0]!, type: 'lost' }];
  const policy = knowing(stale);
  expect(status(policy, failed())).toBe(0);
  expect(status(policy, failed({ checks: [{ ...check, findings }] }))).toBe(1);
  expect(status(policy, failed({ error: 'disk full', errorCode: 'environment' }))).toBe(69);
  expect(status(policy, failed(), 2)).toBe(2);
});

test('--fail-on invalid lets unknown runs pass, but no error', () => {
  const policy = readPolicy(undefined, 'invalid');
  expect(status(policy, rowWith({ verdict: 'unknown', reason: 'budget' }))).toBe(0);
  expect(status(policy, rowWith({ verdict: 'unknown', reason: 'check-failed' }))).toBe(2);
  expect(status(policy, rowWith({ verdict: 'error' }))).toBe(70);
  expect(status(policy, failed())).toBe(1);
});

test('invalid lines are rejected with their line number', () => {
  expect(() => knowing('\nstale reads')).toThrow(/known\.txt:2: .* is not a fingerprint/);
  expect(() => knowing('error harness hung')).toThrow('cannot be listed as known');
  expect(() => readPolicy(folder)).toThrow('cannot be read');
  expect(() => readPolicy(undefined, '')).toThrow('--fail-on');
});
