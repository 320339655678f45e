/** Processes get the names and addresses that their configuration expects. */
import { describe, expect, test } from 'vitest';
import { addressOutcomes, expectedOutcomes } from '../support/address-outcomes.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';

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
