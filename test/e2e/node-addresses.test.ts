/** Processes and simulated nodes get the names and addresses that their configuration expects. */
import { describe, expect, test } from 'vitest';
import { addressOutcomes, expectedOutcomes } from '../support/address-outcomes.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

describe.runIf(hasNetworks)('in separate networks', () => {
  test('two runs at once have the same fixed addresses, which lead through their links', async () => {
    const runs = [addressOutcomes('process', 'fixed'), addressOutcomes('process', 'fixed')];
    for (const outcomes of await Promise.all(runs))
      expect(outcomes).toEqual(expectedOutcomes('fixed'));
  });

  test.for(['127.0.0.1', '::1'] as const)(
    "a member's port of %s leads through its link",
    async (layout) => {
      expect(await addressOutcomes('process', layout)).toEqual(expectedOutcomes(layout));
    },
  );

  test.runIf(hasUserNamespaces()).for(['fixed', '127.0.0.1'] as const)(
    '%s addresses work without root',
    async (layout) => {
      expect(await addressOutcomes('process', layout, asUser)).toEqual(expectedOutcomes(layout));
    },
  );
});

test.for([
  { layout: 'fixed addresses', config: 'dsp.config.ts' },
  { layout: 'ports of localhost', config: 'one-host.config.ts' },
])('a simulated partition separates members with $layout', async ({ config }) => {
  const flags = '--runtime sim --nemesis partition --option partition.shape=one --rate 30 --seed 1';
  const command = `test --config bench/verdicts/programs/quorum/${config} ${flags} --time-limit 30`;
  const run = (BUG: string) =>
    dsp(`${command} --out ${freshFolder()}`, { BUG, FILE: 'fixed-addresses.yaml' });
  const correct = await run('');
  expect(correct.exitCode, correct.stderr).toBe(0);
  expect((await run('reads-alone')).stdout).toContain('invalid (safety)');
});
