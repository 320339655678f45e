/** Faults of links apply to UDP, in every kind of network. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { checkDatagrams } from '../../nemeses/datagram-checks.ts';
import { cutLinks, healCuts } from '../../nemeses/link-fault.ts';
import type { Ports } from '../../src/config/definitions/define-server.ts';
import { systemFrom } from '../../src/config/definitions/system.ts';
import { type NodeId, nodeIds } from '../../src/core/model/ids.ts';
import type { ServerNode } from '../../src/core/seams/role.ts';
import type { AddressedCluster, LinkFault } from '../../src/core/seams/runtime.ts';
import { dockerRuntime } from '../../src/runtimes/docker/runtime.ts';
import { processRuntime } from '../../src/runtimes/process/runtime.ts';
import { ids } from '../fixtures/configs/id-server.config.ts';
import { clusterSpec } from '../support/cluster-spec.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { dsp, freshFolder, launcher } from '../support/dsp.ts';
import {
  asUser,
  hasContainerNetworks,
  hasNetworks,
  hasUserNamespaces,
} from '../support/networks.ts';

const root = freshFolder();
afterAll(() => rmSync(root, { recursive: true, force: true }));

const nodes = nodeIds(2);
const [n1, n2] = nodes as [NodeId, NodeId];
const forth = { from: n1, to: n2 };
const back = { from: n2, to: n1 };
const undeclared: Ports = { client: 8080 };
const onlyUdp: Ports = { client: 8080, peers: [], udp: [7000] };
const delay: LinkFault = { kind: 'delay', latencyMs: 600, jitterMs: 0 };
const loss: LinkFault = { kind: 'break', afterBytes: 1000 };
const hasDocker = (await dockerForTests()) !== undefined;

function start(runtime: string, network: 'own' | 'host', ports: Ports): Promise<AddressedCluster> {
  const source = readFileSync('test/fixtures/programs/udp-echo.mjs', 'utf8');
  const system = systemFrom('a test', 'echo', {
    ...ids,
    command: ['node', '--input-type=module', '--eval', source],
    environment: ({ id, listenHost }: ServerNode) => ({ NODE: id, HOST: listenHost }),
    image: 'node:26-slim',
    ports,
  });
  const images = { ...imagesForTests, echo: imagesForTests['base'] ?? 'node:26-slim' };
  const spec = clusterSpec({ system, nodes, images, runFolder: mkdtempSync(join(root, 'run-')) });
  const plan = { toxiproxy: 'auto', network };
  const chosen = runtime === 'docker' ? dockerRuntime(plan) : processRuntime(plan);
  return chosen.start(spec, new AbortController().signal);
}

describe.each([
  ['process', 'own', undeclared, hasNetworks],
  ['process', 'host', onlyUdp, true],
  ['docker', 'own', onlyUdp, hasDocker && hasContainerNetworks],
  ['docker', 'host', onlyUdp, hasDocker],
] as const)('under --runtime %s --network %s, with ports %j', (runtime, network, ports, canRun) => {
  let cluster: AddressedCluster;

  async function get<Result>(node: NodeId, path: string): Promise<Result> {
    const { host, port } = cluster.clientAddress(node);
    return (await (await fetch(`http://${host}:${port}/${path}`)).json()) as Result;
  }
  const send = ({ from, to }: typeof forth, query = '') =>
    get<{ roundTripMs: number }[]>(from, `send?to=${to}&${query}`);

  describe.runIf(canRun)('datagrams', () => {
    beforeAll(async () => {
      cluster = await start(runtime, network, ports);
      await send(forth);
      return () => cluster[Symbol.asyncDispose]();
    });
    afterEach(() => cluster.links.healAll());

    test.each(['blackhole', 'disconnect'] as const)(
      'are cut one way by a %s, also as replies',
      async (kind) => {
        const before = await get<number>(n2, 'received');
        const report = await cutLinks(cluster, [back], { kind });
        expect(report).toMatchObject({
          outcome: 'installed',
          evidence: { datagrams: { confirmed: ['n2→n1'] } },
        });
        expect(report.evidence.missedDatagrams).toBeUndefined();
        expect(await send(forth, 'waitMs=300')).toEqual([]);
        await vi.waitFor(async () => expect(await get(n2, 'received')).toBe(before + 1), 10_000);
        expect(await healCuts(cluster)).toMatchObject({ outcome: 'installed' });
        expect(await send(forth)).toHaveLength(1);
      },
    );

    test.each([100, 1472, 9000])(
      'of %i bytes are delayed, and keep their source',
      async (bytes) => {
        await cluster.links.install(forth, delay);
        const echoes = await send(forth, `bytes=${bytes}`);
        expect(echoes).toMatchObject([{ isKnownAddress: true, port: 7000, bytes }]);
        expect(echoes[0]!.roundTripMs).toBeGreaterThan(590);
      },
    );

    test('are delayed as replies to an ephemeral port', async () => {
      await cluster.links.install(back, delay);
      const echoes = await send(forth, 'ephemeral');
      expect(echoes).toMatchObject([{ isKnownAddress: true }]);
      expect(echoes[0]!.roundTripMs).toBeGreaterThan(590);
    });

    test('are lost in part on a flaky link, until it is healed', async () => {
      await cluster.links.install(forth, loss);
      const { length } = await send(forth, 'count=100&waitMs=1000');
      expect(length).toBeGreaterThan(20);
      expect(length).toBeLessThan(90);
      await cluster.links.heal(forth);
      expect(await send(forth, 'count=50')).toHaveLength(50);
    });

    test.each<LinkFault>([delay, loss, { kind: 'blackhole' }])(
      'confirm a $kind only in the direction that has it',
      async (fault) => {
        await cluster.links.install(forth, fault);
        expect(await checkDatagrams(cluster.links.datagrams!, [forth, back], fault)).toMatchObject({
          isConfirmed: false,
          evidence: { datagrams: { confirmed: ['n1→n2'], refuted: ['n2→n1'] } },
        });
      },
    );

    test('are seen without the probes, and count only for faults that affect them', async () => {
      expect(await cluster.seenTraffic!()).toEqual(
        [forth, back].map(({ from, to }) => ({ from, to, protocol: 'udp', port: 7000 })),
      );
      expect(await cluster.links.wasUsed(forth, 'delay')).toBe(true);
      expect(await cluster.links.wasUsed(forth, 'reset')).toBe(false);
    });
  });

  if (network === 'host')
    test.runIf(canRun).each([
      [undeclared, 'n2 listens at UDP port 7000'],
      [onlyUdp, 'none has reached UDP port 7000 of n2 through a link'],
    ])('a cut names the datagrams that it may miss with ports %j', async (declared, why) => {
      await using silent = await start(runtime, network, declared);
      const report = await cutLinks(silent, [forth], { kind: 'blackhole' });
      expect(report.evidence.missedDatagrams).toContain(why);
      expect(await report.measure!()).toMatchObject({ hit: false });
    });
});

describe('a slow link between members that speak only UDP', () => {
  const config = 'bench/verdicts/programs/gossip/dsp.config.ts';
  const faults = '--nemesis slow-link --calm-seconds 1-1 --fault-seconds 4-4 --time-limit 5';
  const command = `test --config ${config} --out ${root} --rate 20 --seed 1 ${faults}`;
  const run = (flags: string, env = {}) => dsp(`${command} ${flags}`, env);

  /** An `ip` that fails as it does on a kernel without the module. */
  function withoutVxlan(): { PATH: string } {
    const folder = mkdtempSync(join(root, 'bin-'));
    const script = [
      '#!/bin/sh',
      'case "$*" in *vxlan*) echo "Error: Unknown device type." >&2; exit 2;; esac',
      'PATH=${PATH#*:} exec ip "$@"',
    ];
    writeFileSync(join(folder, 'ip'), script.join('\n'), { mode: 0o755 });
    return { PATH: `${folder}:${process.env['PATH']}` };
  }

  test.each(['process', 'sim'])('counts under --runtime %s', async (runtime) => {
    const { stdout, stderr } = await run(`--runtime ${runtime} --option slow-link.target=peers`);
    expect(stdout, stderr).toMatch(/^valid: (.*\n)?.* (which|all) took effect$/m);
  });

  test.runIf(hasNetworks && hasUserNamespaces())(
    'counts in separate networks without root',
    async () => {
      const args = `${command} --network own --option slow-link.target=peers`.split(' ');
      const { stdout } = await execa`${asUser} ${process.execPath} ${launcher} ${args}`;
      expect(stdout).toMatch(/(which|all) took effect/);
    },
  );

  test.runIf(hasNetworks).each([
    ['peers', /^unknown/m],
    ['all', /^valid.*proved for TCP only: slow-link/m],
  ])('is not whole on a host that cannot delay datagrams: target %s', async (target, headline) => {
    const { stdout, stderr } = await run(`--option slow-link.target=${target}`, withoutVxlan());
    expect(stdout, stderr).toMatch(headline);
    expect(stdout).toContain('needs the kernel module vxlan');
  });
});
