/** Containers get the names and addresses that their configuration expects. */
import { randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { runLabels } from '../../src/runtimes/docker/labels.ts';
import { createNetwork } from '../../src/runtimes/docker/network.ts';
import { addressOutcomes, expectedOutcomes } from '../support/address-outcomes.ts';
import { dockerForTests } from '../support/docker.ts';
import { asUser, hasContainerNetworks, hasUserNamespaces } from '../support/networks.ts';

const docker = await dockerForTests();

describe.runIf(docker).each(['fixed', '127.0.0.1'] as const)('%s addresses', (layout) => {
  test.runIf(hasContainerNetworks)('lead through the links of separate networks', async () => {
    expect(await addressOutcomes('docker', layout)).toEqual(expectedOutcomes(layout));
  });

  test.runIf(hasUserNamespaces())('lead through the links of a bridge', async () => {
    expect(await addressOutcomes('docker', layout, asUser)).toEqual(
      expectedOutcomes(layout, false),
    );
  });
});

test.runIf(docker)("a run's bridge avoids the range of a fixed address", async () => {
  const name = `dsp-${randomUUID()}`;
  const rangeWithout = async (fixedAddresses: readonly string[]): Promise<string> => {
    const network = await createNetwork(docker!, name, runLabels(name, name), fixedAddresses);
    await docker!.getNetwork(network.name).remove();
    return network.subnet;
  };
  // Depending on its version, Docker offers the same range again or the one after it.
  const usual = await rangeWithout([]);
  const likely = [usual, rangeAfter(usual)];
  const fixedAddresses = likely.map((range) => range.split('/')[0]!);
  expect(likely).not.toContain(await rangeWithout(fixedAddresses));
  expect(await docker!.listNetworks({ filters: { name: [name] } })).toEqual([]);
});

function rangeAfter(range: string): string {
  const [base, bits] = range.split('/');
  const bytes = Buffer.from(base!.split('.').map(Number));
  bytes.writeUInt32BE(bytes.readUInt32BE() + 2 ** (32 - Number(bits)));
  return `${bytes.join('.')}/${bits}`;
}
