import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { signalNode, startTimeOf } from '../supervisor/group.ts';
import { connectHost, openNamespaces } from '../network/namespaces/namespaces.ts';
import { endedController } from './controller.fixture.ts';
import { keepersGroup, removeHostInterface } from './host-interface.ts';
import type { RunRecord } from './run-record.ts';

const hasNetworks = spawnSync('unshare', '--net ip link add type veth'.split(' ')).status === 0;

const recordOf = (pid: number, start: string): RunRecord => ({
  path: '',
  runId: '',
  runtime: 'process',
  controller: endedController(),
  folder: '',
  groups: [{ pid, start, what: keepersGroup }],
});

test.runIf(hasNetworks)(
  'an interface is removed while its hub exists, by its run only',
  async () => {
    const { hub } = await openNamespaces([], (pid) =>
      onTestFinished(() => void signalNode(pid, 'SIGKILL')),
    );
    const onHost = `/sys/class/net/dsp${await connectHost(hub, process.pid)}`;
    removeHostInterface(recordOf(hub, 'of an earlier process'));
    expect(existsSync(onHost)).toBe(true);
    removeHostInterface(recordOf(hub, startTimeOf(hub)!));
    expect(existsSync(onHost)).toBe(false);
  },
);
