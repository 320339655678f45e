/** New failures beside known ones, from the checkers' results to the gate. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { inputOf } from '../../checkers/input.fixture.ts';
import { makeChecker } from '../../checkers/registry.ts';
import { campaignOf, rowWith } from '../../test/support/campaign.ts';
import { invalidRun } from '../../test/support/judged-run.ts';
import { gatedRun } from '../cli/gated-run.ts';
import { defaultBudget } from '../core/seams/checker.ts';
import { gradeOf } from '../core/findings/grades.ts';
import { type CheckResult, invalid, unknown } from '../core/findings/verdict.ts';
import { junitXml } from '../report/text/junit.ts';
import { failedCheck, outOfBudget } from '../judge/unfinished.ts';
import { failsAs, targetFailureOf } from './shrink/same-failure.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { toBriefVerdict } from './workers/perform.ts';
import { rowSchema } from './campaign-schema.ts';
import { failureKindsOf, kindOfFinding } from './fingerprint.ts';
import { junitGate, readPolicy, type FailurePolicy } from './policy.ts';
import { openTally } from './summary.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-known-'));
afterAll(() => rmSync(folder, { recursive: true }));

function knowing(...lines: readonly string[]): FailurePolicy {
  writeFileSync(join(folder, 'known.txt'), lines.join('\r\n'));
  return readPolicy(join(folder, 'known.txt'))!;
}

const sample = invalidRun('');
const mark = (f: string, value: unknown) => ({ process: 'phase', type: 'info', f, value }) as const;

async function crash(error?: string, how = 'exit code 1'): Promise<CheckResult> {
  const input = inputOf([mark('node-exited', { node: 'n1', how, error })]);
  return makeChecker({ checker: 'unexpected-exits' }).check(input, defaultBudget);
}

async function logged(...lines: readonly string[]): Promise<CheckResult> {
  const input = {
    ...inputOf([mark('load', null)]),
    logs: () => [{ node: 'n1', file: 'e', lines }],
  };
  return makeChecker({ checker: 'log-patterns' }).check(input, defaultBudget);
}

const notRecovered: CheckResult = {
  checker: 'availability',
  verdict: invalid('liveness'),
  summary: 'stuck',
  findings: [{ type: 'not-recovered', kind: 'liveness', summary: 'stuck', entries: [] }],
};

const runOf = (...checks: readonly CheckResult[]): VerdictFile => ({
  ...sample.verdict,
  ...checks[0]!.verdict,
  checks,
  findings: checks.flatMap(({ findings }) => findings),
});

const fingerprintsOf = (run: VerdictFile) => failureKindsOf(run).map((kind) => kind.fingerprint);

/** The gate of a campaign. That of `dsp test`, and the run's `junit.xml`, must agree with it. */
function gateOf(policy: FailurePolicy, run: VerdictFile) {
  const row = rowWith({ verdict: 'invalid', failureKinds: failureKindsOf(toBriefVerdict(run)) });
  const tally = openTally(campaignOf({ seeds: 1 }), policy);
  tally.add(rowSchema.parse(JSON.parse(JSON.stringify(row))));
  const gate = tally.summary().gate!;
  expect(gatedRun(sample.plan, run, policy).hasFailed).toBe(!gate.passed);
  const xml = junitXml([{ ...sample, verdict: run }], junitGate(policy));
  expect(/<failure|<error/.test(xml)).toBe(!gate.passed);
  return gate;
}

const exit = 'invalid unexpected-exits unexpected-exit';
const log = 'invalid log-patterns log-pattern';

test('a known violation does not excuse the steps that a sweep left out', () => {
  const policy = knowing('invalid availability not-recovered', 'unknown sweep undecided');
  const stopped = { checker: 'sweep', verdict: unknown('undecided'), summary: '', findings: [] };
  expect(gateOf(policy, runOf(notRecovered)).passed).toBe(true);
  expect(gateOf(policy, runOf(notRecovered, stopped))).toMatchObject({
    passed: false,
    failing: [],
    stoppedEarly: true,
  });
});

describe('a known crash', () => {
  const known = `${exit} exit code 1: RangeError: no entry _`;

  test('passes with other values, and without a warning', async () => {
    const policy = knowing(`${known}  # ticket #412`);
    expect(policy.warnings).toEqual([]);
    const gate = gateOf(policy, runOf(await crash('Uncaught RangeError: no entry 17')));
    expect(gate).toEqual({ passed: true, known: [known], failing: [], allowed: [], gone: [] });
  });

  test.each([
    ['TypeError: x', 'exit code 1', 'exit code 1: TypeError: x'],
    [undefined, 'exit code 1', 'exit code 1: cause unknown'],
    [undefined, 'SIGSEGV', 'SIGSEGV: cause unknown'],
  ])('does not excuse %s with %s', async (error, how, title) => {
    const policy = knowing(known, `${exit} exit code 3: cause unknown`);
    expect(gateOf(policy, runOf(await crash(error, how))).failing).toEqual([`${exit} ${title}`]);
  });

  test('excuses the outage that it causes, but not one without a crash', async () => {
    const crashed = runOf(notRecovered, await crash('RangeError: no entry 1'));
    const policy = knowing(...fingerprintsOf(crashed));
    expect(gateOf(policy, crashed).passed).toBe(true);
    expect(gateOf(policy, runOf(notRecovered)).failing).toEqual([
      'invalid availability not-recovered',
    ]);
  });

  test('without a title can be shrunk', async () => {
    const run = runOf(await crash());
    const findings = run.findings.map(({ type, kind, summary, entries }) => ({
      type,
      kind,
      summary,
      entries,
    }));
    expect(failsAs(targetFailureOf({ ...run, findings })!, run)).toBe(true);
  });

  test('does not replace another failure during shrinking', async () => {
    const failure = targetFailureOf(runOf(await crash('RangeError: no entry 1')))!;
    expect(failsAs(failure, toBriefVerdict(runOf(await crash('RangeError: no entry 2'))))).toBe(
      true,
    );
    expect(failsAs(failure, toBriefVerdict(runOf(await crash('TypeError: x'))))).toBe(false);
  });
});

test('harm in doubt has its own line, and a known violation does not excuse it', () => {
  const doubt = {
    type: 'stuck-key',
    ...gradeOf({ harm: 'stall', isInDoubt: true }),
    summary: 'stuck',
    entries: [],
  };
  const run = runOf({ ...notRecovered, findings: [...notRecovered.findings, doubt] });
  const lines = ['invalid availability not-recovered', 'unknown availability stuck-key'];
  expect(gateOf(knowing(lines[0]!), run).failing).toEqual([lines[1]]);
  expect(gateOf(knowing(...lines), run).passed).toBe(true);
});

describe('a file of an earlier version', () => {
  test('excuses no crash with a line for all of them, and gets the replacements', async () => {
    const lines = ['invalid availability not-recovered', `${exit} exit code _`];
    const run = runOf(notRecovered, await crash('TypeError: x'));
    expect(gateOf(knowing(...lines), run)).toMatchObject({
      passed: false,
      failing: fingerprintsOf(run),
      inexact: [lines[0]],
      gone: [lines[1]],
    });
  });

  test('excuses the rows of a campaign of that version', () => {
    const fingerprint = `${log} _:M _ Dec _ _:_:_ # PANIC`;
    const tally = openTally(campaignOf({ seeds: 1 }), knowing(fingerprint));
    tally.add(rowWith({ verdict: 'invalid', failureKinds: [{ fingerprint, summary: '' }] }));
    expect(tally.summary().gate).toMatchObject({ passed: true, known: [fingerprint] });
  });
});

describe('a known log line', () => {
  const known = `${log} panic: known _`;
  const frequent = Array.from({ length: 300 }, (_, index) => `panic: known ${index}`);

  test('hides no other message, however often it occurs', async () => {
    expect(gateOf(knowing(known), runOf(await logged(...frequent))).passed).toBe(true);
    const run = runOf(await logged(...frequent, 'panic: index is corrupt'));
    expect(gateOf(knowing(known), run).failing).toEqual([`${log} panic: index is corrupt`]);
  });

  test('does not excuse messages beyond the limit of different ones', async () => {
    const lines = frequent.map(
      (_, index) => `panic: ${index.toString(2).replaceAll('0', 'x').replaceAll('1', 'y')}`,
    );
    const run = runOf(await logged(...lines));
    const listed = lines.slice(0, 200).map((line) => `${log} ${line}`);
    expect(gateOf(knowing(...listed), run).failing).toEqual([`${log} too many different messages`]);
  });

  test('does not excuse a check that did not finish', async () => {
    const soFar = await logged('panic: known 1');
    const failing = (check: CheckResult) => gateOf(knowing(known), runOf(check)).failing;
    expect(failing(outOfBudget('log-patterns', 'late', soFar))).toEqual([
      'unknown log-patterns budget',
    ]);
    expect(failing(failedCheck('log-patterns', 'bug', soFar))).toEqual([
      'unknown log-patterns check-failed',
    ]);
  });

  test('is not the failure that is shrunk', async () => {
    const old = await logged('panic: known 1');
    const fresh = await crash('TypeError: x');
    const run = runOf(old, notRecovered, fresh);
    const { newFinding } = gatedRun(sample.plan, run, knowing(known));
    const failure = targetFailureOf(run, newFinding)!;
    const stillFails = [run, runOf(fresh), runOf(old)].map((each) => failsAs(failure, each));
    expect(stillFails).toEqual([true, true, false]);
  });

  test('does not pass a run whose load another violation ended early', async () => {
    const run = runOf(await logged('panic: known 1'));
    const stoppedBy = kindOfFinding('set-full', { type: 'lost-element', summary: '' });
    const gated = gatedRun(sample.plan, run, knowing(known), stoppedBy);
    expect(gated).toMatchObject({ hasFailed: true, junitPolicy: undefined });
    expect(gated.run.failureKinds).toContainEqual(stoppedBy);
  });
});

test.each([
  ['unknown', 1],
  ['unknown,error', 1],
  ['error', 1],
  ['invalid', 0],
  ['unknown, invalid', 0],
])('--fail-on %s gets %i warnings that invalid runs pass', (verdicts, count) => {
  const warning = expect.stringContaining('lets invalid runs pass');
  expect(readPolicy(undefined, verdicts)!.warnings).toEqual(
    Array.from({ length: count }, () => warning),
  );
});
