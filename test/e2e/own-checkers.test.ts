/**
 * Checkers of a user's own that are wrong themselves: an error of that check, which hides nothing
 * that the others find.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { launcher } from '../support/dsp.ts';

const config = `
const finding = { type: 'mine', kind: 'safety', summary: 'a real violation', entries: [0] };
const found = { verdict: { verdict: 'invalid', kind: 'safety' }, summary: finding.summary, findings: [finding] };
const good = { verdict: { verdict: 'valid' }, summary: 'all is well', findings: [] };
const kinds = {
  throws: () => { throw new Error('bug in my checker'); },
  rejects: async () => { await null; throw new Error('bug in my checker'); },
  later: () => new Promise(() => setTimeout(() => { throw new Error('bug in a timer'); }, 1)),
  exits: () => process.exit(0),
  nothing: () => undefined,
  odd: () => ({ verdict: 'valid' }),
  bigint: () => ({ ...good, findings: [{ ...finding, kind: 'note', details: 5n }] }),
  never: () => new Promise(() => {}),
  loops: () => { for (;;); },
  violated: () => found,
  good: () => good,
};
const workload = (...names) => ({
  operation: (random, n) => ({ f: 'write', value: n }),
  perform: async (session, { key, value }, signal) => void (await session.put(key, value, signal)),
  checks: names.map((name) => ({ name, description: name, check: kinds[name] })),
});
const workloads = Object.fromEntries(
  Object.keys(kinds).map((name) => [name, workload(name, 'good')]),
);
export default {
  workloads: { ...workloads, both: workload('throws', 'violated', 'exits') },
  runtime: 'sim', nodes: 3, timeLimit: 2, checkBudgetSeconds: 1, seed: '1',
};
`;

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-own-checkers-'));
  writeFileSync(join(folder, 'dsp.config.ts'), config);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function judged(...args: readonly string[]) {
  const options = { cwd: folder, reject: false, env: { CI: 'true', NO_COLOR: '1' } } as const;
  const { exitCode, stdout, stderr } = await execa(process.execPath, [launcher, ...args], options);
  expect(stdout, stderr).not.toBe('');
  return { exitCode, printed: JSON.parse(stdout) as VerdictFile };
}

const run = (workload: string) => judged('test', '--workload', workload, '--json', '--quiet');

const written = (name: string): string =>
  readFileSync(join(folder, 'results/latest', name), 'utf8');

describe('a checker that', () => {
  test.each([
    ['throws', /^the check throws failed at dsp\.config\.ts:6: bug in my checker$/],
    ['rejects', /^the check rejects failed at dsp\.config\.ts:7: bug in my checker$/],
    ['later', /^the check later failed: .*dsp\.config\.ts:8: uncaught error: bug in a timer$/],
    ['exits', /^the check exits failed: .*dsp\.config\.ts:9 called process\.exit\(\)$/],
    ['nothing', /^the check nothing failed: it returned nothing; it must be \{ checker, verdict, /],
    ['odd', /^the check odd failed: it returned \{"verdict":"valid"\}; its verdict must be \{ v/],
    ['bigint', /^the check bigint failed: .*BigInt/],
  ])('%s is an error of that check', async (name, sentence) => {
    const { exitCode, printed } = await run(name);
    expect(printed.summary).toMatch(sentence);
    expect(printed).toMatchObject({ verdict: 'unknown', reason: 'check-failed' });
    expect(printed.checks.find(({ checker }) => checker === 'good')?.summary).toBe('all is well');
    expect(exitCode).toBe(2);
    expect(JSON.parse(written('verdict.json'))).toEqual(printed);
    expect(written('junit.xml')).toContain(`the check ${name} failed`);
    expect(written('report.html')).toContain(`the check ${name} failed`);
  });

  test.each(['never', 'loops'])('%s returns is ended when its time is over', async (name) => {
    const { exitCode, printed } = await run(name);
    expect(printed).toMatchObject({
      verdict: 'unknown',
      reason: 'budget',
      summary: 'the check was not finished: it timed out',
    });
    expect(printed.checks.find(({ checker }) => checker === 'good')?.summary).toBe('all is well');
    expect(exitCode).toBe(2);
  });

  test('fails hides no violation that another has found, then or later', async () => {
    const { exitCode, printed } = await run('both');
    const expected = { verdict: 'invalid', kind: 'safety', summary: 'a real violation' };
    expect(printed).toMatchObject(expected);
    expect(exitCode).toBe(1);
    const again = await judged('check', 'latest', '--json');
    expect(again).toMatchObject({ exitCode: 1, printed: [expected] });
  });

  test('fails is told beside that violation', async () => {
    const { stdout } = await execa(process.execPath, [launcher, 'show'], { cwd: folder });
    expect(stdout).toMatch(
      /^invalid \(safety\): a real violation\nthe check throws failed at dsp\.config\.ts:6: bug in /,
    );
  });

  test('is right passes', async () => {
    expect(await run('good')).toMatchObject({ exitCode: 0, printed: { verdict: 'valid' } });
  });
});
