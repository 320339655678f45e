/** A store that recovers, except for two keys that its restart has locked. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true, force: true }));

async function run(flags: string): Promise<VerdictFile> {
  const config = 'test/fixtures/locked-keys/dsp.config.ts';
  const { stdout } = await dsp(`test --config ${config} --seed 1 --json --out ${out} ${flags}`);
  return JSON.parse(stdout) as VerdictFile;
}

/** The load has left the two keys before the first kill, so only the end of the run uses them. */
const kills =
  '--runtime sim --option sim.conditions=calm --nemesis kill --calm-seconds 8-8 --time-limit 14 --rate 100';

test.each([
  ['reads', 'read'],
  ['writes', 'written'],
])('a lock against %s is a violation unless it expires', async (blocks, participle) => {
  const stuck = await run(`${kills} --option blocks=${blocks}`);
  expect(stuck, stuck.summary).toMatchObject({ verdict: 'invalid', kind: 'liveness' });
  expect(stuck.summary).toMatch(new RegExp(`^2 of \\d+ keys could not be ${participle} .*locked`));
  const expiring = await run(`${kills} --option blocks=${blocks} --option lock-seconds=8`);
  expect(expiring, expiring.summary).toMatchObject({ verdict: 'valid' });
});

test('a lost write is found once its key can be read again', async () => {
  const lost = await run(
    `${kills} --option blocks=reads --option lock-seconds=8 --option loses=true`,
  );
  expect(lost, lost.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
});

test('a sweep stops at the step that locked a key, unless the lock expires', async () => {
  const sweep =
    '--runtime sim --option sim.conditions=calm --nemesis sweep --rate 50 --option sweep.only=kill:all,restart:all';
  const stuck = await run(sweep);
  expect(stuck.summary).toMatch(/in step kill:all, . of \d+ keys could not be written/);
  expect(stuck.sweep?.[2]).toMatchObject({ id: 'restart:all', outcome: 'not-run' });
  const expiring = await run(`${sweep} --option lock-seconds=8`);
  expect(expiring, expiring.summary).toMatchObject({ verdict: 'valid' });
});
