import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { depositRace, judgeMarks } from '../../test/support/explored.ts';
import { judgedRun } from '../../test/support/judged-run.ts';
import { acceptFindings } from './accept-findings.ts';
import { failureKindsOf } from './fingerprint.ts';
import { readKnownFile } from './known-file.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { gateLines, type GateResult, openGate } from './gate.ts';
import { readPolicy } from './policy.ts';

const lost = 'invalid explore lost-update wallets.balance';
// Without its last mark, the exploration is also unfinished.
const check = await judgeMarks(depositRace((balance) => ({ balance }), 1).slice(0, -1));
const { verdict } = judgedRun({ ...check.verdict, checks: [check] });

let path: string;
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'known-'));
  path = join(folder, 'known.txt');
  return () => rmSync(folder, { recursive: true });
});

test('writes a violation with a comment, once, and no unknown result', () => {
  expect(acceptFindings(verdict, path).notAdded).toMatchObject([
    { fingerprint: 'unknown explore torn' },
  ]);
  expect(acceptFindings(verdict, path).added).toEqual([]);
  expect(readFileSync(path, 'utf8')).toBe(`# ${check.summary}\n${lost}\n`);
});

test('keeps the lines of a file from PowerShell', () => {
  writeFileSync(path, '\uFEFF# ticket 7\r\nwarning explore partial pay', 'utf16le');
  acceptFindings(verdict, path);
  expect(readKnownFile(path).map((line) => line.fingerprint)).toEqual([
    'warning explore partial pay',
    lost,
  ]);
  expect(readFileSync(path, 'utf8')).toMatch(/^# ticket 7\r\n[^]*balance\r\n$/);
});

test('leaves a file alone that is not a list of fingerprints', () => {
  writeFileSync(path, '{}');
  expect(() => acceptFindings(verdict, path)).toThrow('is not a fingerprint');
  expect(readFileSync(path, 'utf8')).toBe('{}');
});

/** A run in which these requests lose an update. */
function runOf(...requests: string[]) {
  const findings = Array.from(requests, (id) => ({
    ...check.findings[0]!,
    scope: `by ${id}; acknowledged`,
  }));
  return judgedRun({ ...check.verdict, checks: [{ ...check, findings }] }).verdict;
}

function gateOf(run: VerdictFile): GateResult {
  const gate = openGate(readPolicy(path)!);
  gate.add({ ...run, cell: '', failureKinds: failureKindsOf(run) });
  return gate.result([], true);
}

test('accepting one request hides no other', () => {
  acceptFindings(runOf('deposit'), path);
  expect(gateOf(runOf('deposit'))).toMatchObject({ passed: true });
  expect(gateOf(runOf('deposit', 'refund'))).toMatchObject({ passed: false });
});

test('a line without a scope accepts nothing, is called too wide, and is narrowed with its comment', () => {
  writeFileSync(path, `# wallets\n${lost}  # ticket 7\nwarning explore partial pay\n`);
  const gate = gateOf(runOf('deposit'));
  expect(gate).toMatchObject({ passed: false, inexact: [lost] });
  expect(gateLines(gate).join()).toContain('dsp known replaces');
  expect(acceptFindings(runOf('deposit'), path).narrowed).toEqual([lost]);
  expect(readFileSync(path, 'utf8')).toBe(
    `# wallets\n${lost}: by deposit; acknowledged  # ticket 7\nwarning explore partial pay\n`,
  );
  expect(gateOf(runOf('deposit')).passed).toBe(true);
  expect(gateOf(runOf('refund')).passed).toBe(false);
});

test('a broad line is reported and removed also beside the exact one', () => {
  writeFileSync(path, `${lost}\n${lost}: by deposit; acknowledged\n`);
  expect(gateOf(runOf('deposit')).inexact).toEqual([lost]);
  acceptFindings(runOf('deposit'), path);
  expect(readKnownFile(path)).toHaveLength(1);
});
