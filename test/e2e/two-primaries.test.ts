/** The final reads are made on new sessions too: only those find a second primary. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readHistory } from '../../src/store/read-history.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

async function run(
  primaries: number,
  load = '--nemesis none --time-limit 1',
): Promise<VerdictFile> {
  const config = ['--config', 'test/fixtures/configs/two-primaries.config.ts'];
  const short = `${load} --quiet-seconds 0 --json --quiet`.split(' ');
  const option = ['--option', `primaries=${primaries}`, '--out', out];
  const { stdout, stderr } = await dsp(['test', ...config, ...short, ...option]);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

test('a second primary is found that only new clients reach', async () => {
  const verdict = await run(2);
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  expect(verdict.summary).toContain('n2');
});

test('one primary is valid, whoever connects', async () => {
  const verdict = await run(1);
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
});

test('clients connect anew after a fault, and meet the second primary under load', async () => {
  const faults = '--nemesis partition --calm-seconds 1-1 --fault-seconds 1-1 --time-limit 6';
  const verdict = await run(2, faults);
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  const entries = [...readHistory(join(out, 'latest')).entries];
  const place = (name: string) => entries.findIndex(({ f }) => f === name);
  const load = place('load');
  const fault = place('start');
  const heal = place('heal');
  const nodesIn = (from: number, to: number) =>
    new Set(entries.slice(from, to).flatMap(({ type, node }) => (type === 'ok' ? [node] : [])));
  expect(nodesIn(load, fault)).not.toContain('n2');
  expect(nodesIn(fault, heal)).toContain('n2');
});
