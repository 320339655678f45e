/** A Compose cluster whose members differ in names and ports, and join at an undeclared port. */
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readPlan } from '../../src/store/read-run.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';
import { hasContainerNetworks, hasNetworks } from '../support/networks.ts';

const hasDocker = (await dockerForTests()) !== undefined;

for (const [flags, canRun, foundPorts] of [
  ['--runtime sim', true, undefined],
  ['--network own', hasNetworks, [9100]],
  ['--network host', hasNetworks, [9100]],
  ['--runtime docker --network own', hasDocker && hasContainerNetworks, [9100]],
  ['--runtime docker --network host', hasDocker, [9100]],
] as const)
  describe.runIf(canRun)(flags, () => {
    test('the members are one role, start in order, and have links to all ports', async () => {
      const { folder, remove } = isolatedFolder();
      onTestFinished(remove);
      const { exitCode, stdout, stderr } = await dsp(
        `test --config test/fixtures/members/dsp.config.ts --nemesis none --time-limit 2 --rate 20 --out ${folder} ${flags}`,
        { BASE: imagesForTests['base'] ?? '' },
      );
      expect(exitCode, stderr + stdout).toBe(0);
      expect(stderr + stdout).not.toContain('without links');
      const { roles } = readPlan(join(folder, 'latest'));
      expect(roles).toMatchObject([{ name: 'cluster', count: ['leader', 'follower'] }]);
      expect(roles![0]!.foundPorts).toEqual(foundPorts);
    });
  });
