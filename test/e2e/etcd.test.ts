import { readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { etcd } from '../../nodes/etcd/system.ts';
import { type NodeId, nodeIds } from '../../src/core/model/ids.ts';
import type { AddressedCluster } from '../../src/core/seams/runtime.ts';
import { processRuntime } from '../../src/runtimes/process/runtime.ts';
import { settle } from '../../src/run/phases/settle.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { clusterSpec } from '../support/cluster-spec.ts';
import { dockerForTests } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { untilViolation } from '../support/find-bug.ts';
import { hasProgram } from '../support/needs.ts';

const onThisHost = hasProgram('etcd', 'etcd');
const runtimes = [
  ...(onThisHost ? ['process'] : []),
  ...((await dockerForTests()) === undefined ? [] : ['docker']),
];

/** Each fault is longer than an election. */
const rhythm = '--calm-seconds 1 --fault-seconds 3';
const shortly = `${rhythm} --time-limit 8`.split(' ');

describe.runIf(runtimes.length > 0).each(runtimes)('etcd under --runtime %s', (runtime) => {
  let out: string;
  beforeEach(() => void (out = freshFolder()));
  afterEach(() => rmSync(out, { recursive: true, force: true }));

  const run = (...args: string[]) =>
    dsp(['test', '--system', 'etcd', '--runtime', runtime, '--out', out, ...args]);
  const verdict = () =>
    JSON.parse(readFileSync(join(out, 'latest', 'verdict.json'), 'utf8')) as VerdictFile;

  test('its reads are linearizable under partitions', async () => {
    const { exitCode, stdout, stderr } = await run('--nemesis', 'partition', ...shortly);
    expect(exitCode, stdout + stderr).toBe(0);
    expect(verdict().counts.faultsInstalled).toBeGreaterThan(0);
    expect(statSync(join(out, 'latest', 'nodes', 'n1', 'stderr.log')).size).toBeGreaterThan(0);
  });

  // The finding does not depend on the runtime.
  if (runtime === runtimes[0])
    test('its serializable reads are not: some are stale', async () => {
      const stale = ['--option', 'serializable-reads', '--option', 'partition.shape=leader-alone'];
      const args = [
        '--nemesis',
        'partition',
        ...`${rhythm} ${untilViolation}`.split(' '),
        ...stale,
      ];
      const { exitCode, stdout, stderr } = await run(...args);
      expect(exitCode, stdout + stderr).toBe(1);
      expect(verdict()).toMatchObject({ verdict: 'invalid', kind: 'safety' });
      expect(verdict().findings[0]?.summary).toContain('read');
    });

  test('it survives being killed and frozen', async () => {
    const { exitCode, stdout, stderr } = await run('--nemesis', 'kill,pause', ...shortly);
    expect(exitCode, stdout + stderr).toBe(0);
  });
});

describe.runIf(onThisHost)('a session with a real etcd', () => {
  const [n1] = nodeIds(1) as [NodeId];
  const never = new AbortController().signal;
  let folder: string;
  let cluster: AddressedCluster;

  beforeAll(async () => {
    folder = freshFolder();
    const spec = clusterSpec({ system: etcd, nodes: [n1], runFolder: folder });
    cluster = await processRuntime({ toxiproxy: 'embedded' }).start(spec, never);
    await settle(cluster, etcd, 30, never);
  });
  afterAll(async () => {
    await cluster[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true, force: true });
  });

  test('reads what was written, and nothing where nothing was', async () => {
    const session = await etcd.connect(cluster.clientAddress(n1), {
      client: 'c',
      node: n1,
      options: {},
      nodes: {},
    });
    expect(await session.get('k', never)).toBeNull();
    expect(await session['compare-and-set']('k', 1, 2, never)).toBe(false);
    expect(await session['compare-and-set']('k', null, 'ä', never)).toBe(true);
    expect(await session['compare-and-set']('k', null, 2, never)).toBe(false);
    expect(await session.get('k', never)).toBe('ä');
    await session.put('k', 7, never);
    expect(await session['compare-and-set']('k', 'ä', 8, never)).toBe(false);
    expect(await session['compare-and-set']('k', 7, null, never)).toBe(true);
    expect(await session.get('k', never)).toBeNull();
    await session.close();
  });

  test('finds what was written after the node was killed and restarted', async () => {
    const told = { client: 'd', node: n1, options: {}, nodes: {} };
    const before = await etcd.connect(cluster.clientAddress(n1), told);
    await before.put('kept', 1, never);
    await cluster.nodes.kill(n1);
    await cluster.nodes.restart(n1);
    await settle(cluster, etcd, 30, never);
    const after = await etcd.connect(cluster.clientAddress(n1), told);
    expect(await after.get('kept', never)).toBe(1);
    await after.close();
  });
});
