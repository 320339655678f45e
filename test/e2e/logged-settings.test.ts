/** Real servers start with the settings that `dsp init` drafts, and their logs are read back. */
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { missingPrograms } from '../../src/cli/init/programs.ts';
import { catalogue } from '../../src/core/products/catalogue.ts';
import { builtPackage } from '../support/built.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { installLocked } from '../support/locked-packages.ts';
import { hasProgram, isAvailable } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';

const full = { tags: 'full', timeout: 300_000 };

// Debian does not put zkServer.sh on PATH.
process.env['PATH'] += `${delimiter}/usr/share/zookeeper/bin`;
const hasZooKeeper = isAvailable(
  'java',
  missingPrograms(['zkServer.sh']).length > 0 ? 'zkServer.sh is missing' : undefined,
);

/** Runs `dsp try` on one node of the product's example, with the catalogue's settings. */
async function tryExample(name: 'mongodb' | 'zookeeper'): Promise<string> {
  const project = freshFolder();
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  cpSync(`examples/${name}`, project, { recursive: true });
  await installLocked(`examples/${name}`, project, builtPackage);
  const varied = Object.fromEntries(
    catalogue[name].varied!.map((each) => [each.name, { values: each.values, pass: each.pass }]),
  );
  const config = join(project, 'varied.config.ts');
  writeFileSync(
    config,
    `import example from './dsp.config.ts';
     const system = { ...example.systems.${name}, varied: ${JSON.stringify(varied)} };
     export default { ...example, nodes: 1, systems: { ${name}: system } };`,
  );
  const { exitCode, stdout, stderr } = await dsp(`try --config ${config}`);
  expect(exitCode, stdout + stderr).toBe(0);
  return stdout.replaceAll(/\s+/g, ' ');
}

test.runIf(hasNetworks && hasProgram('mongodb', 'mongod'))(
  'MongoDB shows all of them',
  full,
  async () => {
    expect(await tryExample('mongodb')).toContain(
      'settings applied: replBatchLimitOperations=1, syncdelay=1',
    );
  },
);

test.runIf(hasNetworks && hasZooKeeper)('ZooKeeper shows only its batch size', full, async () => {
  expect(await tryExample('zookeeper')).toContain(
    'settings applied: maxBatchSize=1; not shown by the servers: snapCount=20, preAllocSize=16, globalOutstandingLimit=10',
  );
});
