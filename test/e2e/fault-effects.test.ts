/** Faults count only when they hit something: a server whose members never talk to each other. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { linkName, type NodeId, nodeIds } from '../../src/core/model/ids.ts';
import { systemFrom } from '../../src/config/definitions/system.ts';
import { verifyLinks } from '../../src/run/phases/open-links.ts';
import { dockerRuntime } from '../../src/runtimes/docker/runtime.ts';
import { processRuntime } from '../../src/runtimes/process/runtime.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { ids } from '../fixtures/configs/id-server.config.ts';
import { clusterSpec } from '../support/cluster-spec.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { hasContainerNetworks, hasNetworks } from '../support/networks.ts';
import { canServeDisks } from '../support/served-disk.ts';

const root = freshFolder();
afterAll(() => rmSync(root, { recursive: true, force: true }));

async function run(flags: string): Promise<VerdictFile> {
  const config = 'test/fixtures/configs/id-server.config.ts';
  const { stdout, stderr } = await dsp(`test --config ${config} --out ${root} --json ${flags}`);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

const vacuous = (cause: string) => ({
  verdict: 'unknown',
  reason: 'vacuous',
  summary: expect.stringContaining(cause) as string,
});

test('a partition of members that never talk to each other proves nothing', async () => {
  expect(await run('--nemesis partition --runtime sim')).toMatchObject(
    vacuous('partition had no effect: no traffic was cut'),
  );
});

const docker = await dockerForTests();

describe.each([
  ['process', 'host', true],
  ['process', 'own', hasNetworks],
  ['docker', 'host', docker !== undefined],
  ['docker', 'own', docker !== undefined && hasContainerNetworks],
] as const)('under --runtime %s --network %s', (name, network, canRun) => {
  const nodes = nodeIds(3);
  const [n1, n2, n3] = nodes as [NodeId, NodeId, NodeId];
  const never = new AbortController().signal;

  function start() {
    const source = readFileSync('test/fixtures/programs/id-server.mjs', 'utf8');
    const command = ['node', '--input-type=module', '--eval', source];
    const system = systemFrom('a test', 'ids', { ...ids, command, image: 'node:26-slim' });
    const images = { ...imagesForTests, ids: imagesForTests['base'] ?? 'node:26-slim' };
    const spec = clusterSpec({ system, nodes, images, runFolder: mkdtempSync(join(root, 'run-')) });
    const plan = { toxiproxy: 'auto', network };
    return (name === 'docker' ? dockerRuntime(plan) : processRuntime(plan)).start(spec, never);
  }

  test.runIf(canRun)('links and data folders are unused until a node uses them', async () => {
    await using cluster = await start();
    const { links } = cluster;
    const request = (node: NodeId, path: string) => {
      const { host, port } = cluster.clientAddress(node);
      return fetch(`http://${host}:${port}${path}`, { headers: { connection: 'close' } });
    };
    const expectUsed = (...names: readonly string[]) =>
      vi.waitFor(async () => {
        const used = await Promise.all(links.all.map((link) => links.wasUsed(link, 'blackhole')));
        expect(
          links.all
            .filter((_, i) => used[i])
            .map(linkName)
            .toSorted(),
        ).toEqual(names);
      }, 10_000);

    await links.install({ from: n1, to: n2 }, { kind: 'disconnect' });
    await links.install({ from: n1, to: n3 }, { kind: 'blackhole' });
    await Promise.all(links.all.map((link) => links.probe(link, 400)));
    await cluster.nodes.areSettled();
    await expectUsed();
    expect(await cluster.seenTraffic!()).toEqual([]);

    await Promise.all([request(n1, '/tcp/n2'), request(n1, '/tcp/n3'), request(n2, '/udp/n3')]);
    // The host's network carries only declared UDP ports.
    const udp = network === 'own' || name === 'docker' ? ['n2→n3'] : [];
    await expectUsed('clients→n1', 'clients→n2', 'n1→n2', 'n1→n3', ...udp);
    const port = ids.ports.client;
    expect(await cluster.seenTraffic!()).toEqual([
      { from: n1, to: n2, protocol: 'tcp', port },
      { from: n1, to: n3, protocol: 'tcp', port },
      ...udp.map(() => ({ from: n2, to: n3, protocol: 'udp', port })),
    ]);
    await links.healAll();
    await verifyLinks(cluster, 10_000, never);

    await request(n1, '/id');
    expect([await cluster.nodes.empty(n1), await cluster.nodes.empty(n2)]).toEqual([true, false]);
  });
});

describe('a server that keeps its data outside the data folder', () => {
  const elsewhere = `--option store=${root} --option sync=no`;
  const cause = 'had no effect: nothing was written to the data folder';

  test.runIf(canServeDisks())('does not pass a power loss, even beside other faults', async () => {
    const verdict = await run(`--nemesis pause,power-loss --time-limit 4 ${elsewhere}`);
    expect(verdict).toMatchObject(vacuous(`power-loss ${cause}`));
  });

  test('does not pass the loss of its disk', async () => {
    const verdict = await run(`--nemesis kill --option kill.disk=empty ${elsewhere}`);
    expect(verdict).toMatchObject(vacuous(`kill ${cause}`));
  });
});

test('a simulated server without state passes, with notes on nemeses without effect', async () => {
  const flags = '--runtime sim --option store=memory --time-limit 8';
  const verdict = await run(`${flags} --nemesis kill,partition,power-loss`);
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  expect(verdict.summary).toMatch(/of them took effect, none from partition or power-loss$/);
});

test('a simulated server that syncs every write passes a power loss that loses nothing', async () => {
  const verdict = await run('--runtime sim --nemesis power-loss');
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  expect(verdict.summary).toMatch(/all took effect$/);
});
