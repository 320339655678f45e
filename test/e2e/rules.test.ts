/** A simulated run replays exactly under the rules that it was recorded with. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, test } from 'vitest';
import { currentRules } from '../../src/core/model/rules.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

const out = freshFolder();
afterAll(() => rmSync(out, { recursive: true, force: true }));

async function replay(recorded: number, name: string, rules = recorded): Promise<string> {
  await execa('tar', ['-xzf', `test/fixtures/rules/${recorded}.tar.gz`, '-C', out]);
  const run = join(out, String(recorded), name);
  const plan = JSON.parse(readFileSync(join(run, 'plan.json'), 'utf8')) as { rules: number };
  expect(plan.rules).toBe(recorded);
  writeFileSync(join(run, 'plan.json'), JSON.stringify({ ...plan, rules }));
  const config = 'test/fixtures/actions/dsp.config.ts';
  const { stdout, stderr } = await dsp(['replay', run, '--config', config, '--out', out, '-q']);
  return stdout + stderr;
}

const numbers = Array.from({ length: currentRules - 2 }, (_, index) => index + 3);

test.each(numbers)('runs of rules %i replay', async (rules) => {
  expect(await replay(rules, 'demo')).toMatch(/^valid[^]*byte for byte/);
  expect(await replay(rules, 'service')).toMatch(/took effect twice[^]*byte for byte/);
});

test.each([
  [3, 'service'],
  [4, 'demo'],
])('a run of rules %i differs under the next number', async (rules, name) => {
  expect(await replay(rules, name, rules + 1)).toMatch(/differ/);
});
