/** A store that crashes on foreign bytes, and whose peer port is open on the leader only. */
import { readFileSync, rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { cutLinks, healCuts } from '../../nemeses/link-fault.ts';
import { systemFrom } from '../../src/config/definitions/system.ts';
import { type NodeId, nodeIds } from '../../src/core/model/ids.ts';
import type { Links } from '../../src/core/seams/runtime.ts';
import { dockerRuntime } from '../../src/runtimes/docker/runtime.ts';
import { processRuntime } from '../../src/runtimes/process/runtime.ts';
import { clusterSpec } from '../support/cluster-spec.ts';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { hasContainerNetworks, hasNetworks } from '../support/networks.ts';

const program = 'bench/verdicts/programs/binary';
const hasDocker = (await dockerForTests()) !== undefined;
const nodes = nodeIds(2);
const [n1, n2] = nodes as [NodeId, NodeId];

let runFolder: string;
beforeEach(() => void (runFolder = freshFolder()));
afterEach(() => rmSync(runFolder, { recursive: true, force: true }));

/** The image has nothing of the tests, so the program comes with the command. */
const source = ['frames.ts', 'server.ts']
  .map((file) => readFileSync(`${program}/${file}`, 'utf8').replace(/^import .*frames.ts';/m, ''))
  .join('\n');

const system = systemFrom('test', 'binary', {
  image: imagesForTests['base'] ?? publicImages.base,
  command: () => ['node', '--input-type=module-typescript', '--eval', source],
  environment: ({ id, listenHost }) => ({ NODE: id, HOST: listenHost }),
  ports: { client: 7000, peers: [7001] },
  connect: () => ({}),
});

describe.each([
  ['processes of the host', true, processRuntime({ toxiproxy: 'auto', network: 'host' })],
  ['separate processes', hasNetworks, processRuntime({ toxiproxy: 'embedded', network: 'own' })],
  ['containers on a bridge', hasDocker, dockerRuntime({ network: 'host' })],
  ['separate containers', hasDocker && hasContainerNetworks, dockerRuntime({ network: 'own' })],
])('between %s', (_, isAvailable, runtime) => {
  test.runIf(isAvailable)('a lost cut is detected, and a real one is proved', async () => {
    const spec = clusterSpec({ system, nodes, runFolder, images: imagesForTests });
    await using cluster = await runtime.start(spec, new AbortController().signal);
    const { links } = cluster;
    const link = { from: n1, to: n2 };
    const losingCuts: Links = {
      ...links,
      install: (pair, fault) => links.install(pair, fault).then(() => links.heal(pair)),
      probe: (probed) => links.probe(probed, 30_000),
    };
    for (const kind of ['blackhole', 'disconnect'] as const) {
      expect(await cutLinks({ ...cluster, links: losingCuts }, [link], { kind })).toMatchObject({
        outcome: 'indeterminate',
        evidence: { leaking: ['n1→n2'] },
      });
      expect(await cutLinks(cluster, [link], { kind })).toMatchObject({ outcome: 'installed' });
      expect(await healCuts(cluster)).toMatchObject({ outcome: 'installed' });
    }
    expect(await cluster.seenTraffic!()).toEqual([]);

    await cluster.nodes.pause(n2);
    expect(await cluster.nodes.status(n2)).toBeUndefined();
    await cluster.nodes.kill(n2);
    expect(await cluster.nodes.status(n2)).toBeUndefined();
    await cluster.nodes.restart(n2);
    for (const node of nodes) expect(await cluster.nodes.state(node)).toBe('running');
  });
});

test('joiners, setUp and the first writes wait for a late leader', async () => {
  const flags = '--nemesis none --time-limit 2 --rate 20'.split(' ');
  const { exitCode, stdout, stderr } = await dsp(
    ['test', '--config', `${program}/dsp.config.ts`, '--out', runFolder, ...flags],
    { ELECTION_MS: '1000' },
  );
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stderr).toMatch(/setUp succeeded at attempt \d+; the first threw "no leader"/);
  expect(stderr).toContain('after an exit while the cluster formed');
});
