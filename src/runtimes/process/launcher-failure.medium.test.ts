import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unguarded } from '../../core/host/confinement.ts';
import { nodeId } from '../../core/model/ids.ts';
import { notLaunched } from '../running-node.ts';
import { superviseRun } from '../supervisor/supervisor.ts';
import { startNodeProcess } from './node-process.ts';

async function exitUnder(launcher: (folder: string) => readonly string[]) {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'dsp-test-'));
  const folder = temporary.path;
  await using supervisor = superviseRun(folder);
  const failures: Error[] = [];
  const command = {
    node: nodeId(1),
    confinement: unguarded('tool'),
    file: 'false',
    arguments: [],
    environment: {},
    address: { host: '127.0.0.1', port: 1, others: {} },
    dataFolder: join(folder, 'data'),
    folder,
    onLauncherFailure: (error: Error) => void failures.push(error),
  };
  return { status: await startNodeProcess(command, supervisor, launcher(folder)).ended, failures };
}

test.runIf(process.platform === 'linux')(
  'a failure of nsenter is no exit of its node',
  async () => {
    expect(await exitUnder((folder) => ['nsenter', `--net=${folder}/missing`])).toMatchObject({
      status: notLaunched,
      failures: [{ code: 'environment', message: expect.stringContaining('nsenter: ') }],
    });
  },
);

test('an exit of the node is no failure of its launcher', async () => {
  expect(await exitUnder(() => ['env'])).toEqual({ status: 'exit code 1', failures: [] });
});
