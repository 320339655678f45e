/** The faults that dsp has recorded, in any version, can be injected by a scenario as they are. */
import { globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { dsp, isolatedFolder } from '../../test/support/dsp.ts';
import { expectFaultsMatchSchemas } from '../../test/support/recorded-faults.ts';

function temporaryFolder(): string {
  const { folder, remove } = isolatedFolder();
  onTestFinished(remove);
  return folder;
}

test('the faults of earlier versions match the schemas', async () => {
  let count = 0;
  for (const archive of globSync('test/fixtures/*/*.tar.gz')) {
    const folder = temporaryFolder();
    await execa('tar', ['-xzf', archive, '-C', folder]);
    for (const plan of globSync(join(folder, '**/plan.json')))
      if (globSync(join(dirname(plan), 'history.jsonl*')).length > 0)
        count += expectFaultsMatchSchemas(dirname(plan));
  }
  expect(count).toBeGreaterThan(100);
});

test('the faults of a sweep match the schemas', { timeout: 300_000 }, async () => {
  const folder = temporaryFolder();
  const flags = '--runtime sim --nemesis sweep --nodes 3 --rate 20 --seed 1 --no-shrink';
  expect(await dsp(`test ${flags} --out ${folder}`)).toMatchObject({ exitCode: 0 });
  expect(expectFaultsMatchSchemas(join(folder, 'latest'))).toBeGreaterThan(30);
});
