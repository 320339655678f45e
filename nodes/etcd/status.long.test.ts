import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { nodeIds } from '../../src/core/model/ids.ts';
import type { Address } from '../../src/core/seams/system.ts';
import { freePort } from '../../src/network/links/free-port.ts';
import { hasProgram } from '../../test/support/needs.ts';
import { askEtcdStatus } from './status.ts';

const n1 = nodeIds(1)[0]!;
const host = '127.0.0.1';
const timeoutMs = 30_000;

async function startEtcd(): Promise<Address> {
  const address = { host, port: await freePort(host) };
  const clientUrl = `http://${host}:${address.port}`;
  const peerUrl = `http://${host}:${await freePort(host)}`;
  const folder = mkdtempSync(join(tmpdir(), 'dsp-etcd-'));
  const flags = [
    `--name=${n1}`,
    `--data-dir=${folder}`,
    `--listen-client-urls=${clientUrl}`,
    `--advertise-client-urls=${clientUrl}`,
    `--listen-peer-urls=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
    `--initial-cluster=${n1}=${peerUrl}`,
  ];
  const etcd = spawn('etcd', flags, { stdio: 'ignore' });
  const exited = once(etcd, 'exit');
  onTestFinished(async () => {
    etcd.kill('SIGKILL');
    await exited;
    rmSync(folder, { recursive: true });
  });
  await expect
    .poll(() => askEtcdStatus(address, timeoutMs, n1), { timeout: timeoutMs })
    .toMatchObject({ leader: n1, generation: 2 });
  return address;
}

test.runIf(hasProgram('etcd', 'etcd'))(
  'a member has a digest for each revision that it has reached and not compacted',
  { timeout: 2 * timeoutMs },
  async () => {
    const address = await startEtcd();
    const call = async (path: string, body: object): Promise<void> => {
      const request = { method: 'POST', body: JSON.stringify(body) };
      await (await fetch(`http://${host}:${address.port}/v3/kv/${path}`, request)).text();
    };
    const put = (): Promise<void> => call('put', { key: btoa('key'), value: btoa('value') });
    const stateAt = async (index: number) =>
      (await askEtcdStatus(address, timeoutMs, n1, { index, isIdle: true })).state;

    expect(await stateAt(0)).toBeUndefined();
    // The revision takes two bytes in a request.
    await Promise.all(Array.from({ length: 129 }, put));
    const earlier = await stateAt(0);
    expect(earlier?.index).toBe(130);
    expect(await stateAt(131)).toBeUndefined();

    await put();
    expect(await stateAt(130)).toEqual(earlier);
    expect((await stateAt(131))!.digest).not.toBe(earlier!.digest);

    await call('compaction', { revision: 130, physical: true });
    expect(await stateAt(130)).toBeUndefined();
    expect((await stateAt(131))?.scope).toMatch(/^etcd 3\..*, compacted to 130$/);
  },
);
