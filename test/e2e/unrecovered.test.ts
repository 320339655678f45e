/** Clients that fail for good, at nodes that agree on their leader all the time. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true, force: true }));

const short =
  '--config test/fixtures/configs/unrecovered.config.ts --time-limit 4 --rate 20 --recovery-bound-seconds 3';

async function runWith(broken: string): Promise<VerdictFile> {
  const flags = [...short.split(' '), '--option', `broken=${broken}`, '--out', out, '--json'];
  const { stdout, stderr } = await dsp(['test', ...flags]);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

test.each([
  ['n3', '2 of 6', 'n3'],
  ['n1,n2,n3', '6 of 6', 'n1, n2, n3'],
])('the headline names the clients of %s, not the cluster', async (broken, clients, nodes) => {
  const { summary, findings } = await runWith(broken);
  expect(summary).toContain(
    `${clients} clients did not recover within 3 s after healing: disk full at ${nodes} (clients `,
  );
  expect(findings.map(({ type }) => type)).toEqual(['not-recovered']);
});

test('clients of nodes that serve them recover', async () => {
  expect(await runWith('none')).toMatchObject({ verdict: 'valid' });
});
