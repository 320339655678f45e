import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { depositRace, judgeMarks } from '../../test/support/explored.ts';
import { judgedRun } from '../../test/support/judged-run.ts';
import { acceptFindings } from './accept-findings.ts';
import { aliasesOf } from './fingerprint.ts';
import { readKnownFile } from './known-file.ts';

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

test('the older line of a reverted column excuses that column, and not two', () => {
  const aliasesFor = (names: string) =>
    aliasesOf({
      fingerprint: 'invalid explore reverted-update users',
      summary: `a and b both succeeded, but one of them wrote back the old value of ${names}`,
    });
  expect(aliasesFor('users.credit')).toEqual(['invalid explore lost-update users.credit']);
  expect(aliasesFor('users.credit, users.name')).toEqual([]);
});
