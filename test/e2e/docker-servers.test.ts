/**
 * Servers that know nothing of dsp, in containers: what is done to a link is done at each port that
 * it leads to.
 */
import { readFileSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { clientsHost, nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import type { AddressedCluster } from '../../src/core/seams/runtime.ts';
import type { System } from '../../src/core/seams/system.ts';
import { verifyLinks } from '../../src/run/phases/open-links.ts';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import { dockerRuntime } from '../../src/runtimes/docker/runtime.ts';
import { clusterSpec } from '../support/cluster-spec.ts';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import { freshFolder } from '../support/dsp.ts';
import { hasContainerNetworks } from '../support/networks.ts';
import { askServer, namedPeers, type PeerView } from '../support/named-peers.ts';
import { roleIn, withRole } from '../support/sole-role.ts';

const docker = await dockerForTests();
const nodes = nodeIds(2);
const [n1, n2] = nodes as [NodeId, NodeId];
const never = new AbortController().signal;

/** The image has Node.js and nothing of the tests, so the program comes with the command. */
const inContainers = (peers: readonly number[]): System =>
  withRole(namedPeers, {
    image: imagesForTests['base'] ?? publicImages.base,
    command: (told) => {
      const [, file, ...options] = roleIn(namedPeers).command!({
        ...told,
        dataFolder: told.temporaryFolder,
      });
      const program = readFileSync(file!, 'utf8');
      return ['node', '--input-type=module-typescript', '--eval', program, '--', ...options];
    },
    ports: { client: 4701, peers, others: { questions: 4703 } },
  });

describe.runIf(docker !== undefined && hasContainerNetworks)(
  'servers in containers with networks of their own',
  () => {
    test('reach each other at all ports, and are cut off at all', async () => {
      const runFolder = freshFolder();
      const spec = clusterSpec({
        system: inContainers([4702]),
        nodes,
        runFolder,
        images: imagesForTests,
      });
      {
        await using cluster = await dockerRuntime({ network: 'own' }).start(spec, never);
        await verifyLinks(cluster, 30_000, never);
        const untilAnswered = untilAnsweredIn(cluster);
        await untilAnswered(true, true);
        await cluster.links.install({ from: n1, to: n2 }, { kind: 'blackhole' });
        await untilAnswered(false, false);
        await cluster.links.healAll();
        await cluster.nodes.kill(n2);
        await cluster.nodes.restart(n2);
        await untilAnswered(true, true);
      }
      expect(await leftInDocker(docker!, runFolder)).toEqual([]);
      rmSync(runFolder, { recursive: true, force: true });
    });
  },
);

/** Has n1 ask n2 at each port where it listens, until the answers are these. */
const untilAnsweredIn =
  (cluster: AddressedCluster) =>
  (...expected: readonly boolean[]) =>
    vi.waitUntil(
      async () => {
        const address = cluster.clientAddress(n1);
        const { views } = await askServer<{ views: PeerView[] }>(address, '/peers');
        return String(views[0]!.answered) === String(expected);
      },
      { timeout: 60_000, interval: 50 },
    );

describe.runIf(docker !== undefined)('servers in containers', () => {
  let runFolder: string;
  let cluster: AddressedCluster;

  beforeAll(async () => {
    runFolder = freshFolder();
    const system = inContainers([4702, 4703, 4704]);
    const spec = clusterSpec({ system, nodes, runFolder, images: imagesForTests });
    cluster = await dockerRuntime({ network: 'host' }).start(spec, never);
  });
  afterAll(async () => {
    await cluster[Symbol.asyncDispose]();
    expect(await leftInDocker(docker!, runFolder)).toEqual([]);
    rmSync(runFolder, { recursive: true, force: true });
  });

  const untilAnswered = (...expected: readonly boolean[]) => untilAnsweredIn(cluster)(...expected);

  test('are cut off at all their ports, and healed at all', async () => {
    await untilAnswered(true, true);
    await cluster.links.install({ from: n1, to: n2 }, { kind: 'blackhole' });
    await untilAnswered(false, false);
    await cluster.links.healAll();
    await untilAnswered(true, true);
  });

  test('are reached by clients at all the ports that clients use, and cut off at all', async () => {
    const { questions } = cluster.clientAddress(n2).others;
    const answers = (timeoutMs: number) =>
      fetch(`http://${questions!.host}:${questions!.port}/`, {
        signal: AbortSignal.timeout(timeoutMs),
        headers: { connection: 'close' },
      }).then(
        ({ ok }) => ok,
        () => false,
      );
    expect(await answers(10_000)).toBe(true);
    await cluster.links.install({ from: clientsHost, to: n2 }, { kind: 'blackhole' });
    expect(await answers(400)).toBe(false);
    await cluster.links.healAll();
    expect(await answers(10_000)).toBe(true);
  });

  test('have a folder for temporary files, which is empty again after a restart', async () => {
    const notes = (method: string) =>
      askServer<string>(cluster.clientAddress(n2), '/notes', { method });
    expect(await notes('POST')).toBe('x');
    await cluster.nodes.kill(n2);
    await cluster.nodes.restart(n2);
    expect(await notes('GET')).toBe('');
  });

  test('have ports that no node listens at, and those are named', async () => {
    expect(await cluster.links.closedPorts({ from: n1, to: n2 }, 5000)).toEqual([4704]);
    await expect(verifyLinks(cluster, 2000, never)).rejects.toThrow('no node listens at port 4704');
  });

  test('are seen where they are connected beside their links', async () => {
    expect(await cluster.directlyConnected!()).toEqual([]);
    const host = await askServer<string>(cluster.clientAddress(n2), '/host');
    await askServer(cluster.clientAddress(n1), `/direct/${host}`);
    expect(await cluster.directlyConnected!()).toEqual([[n1, n2]]);
  });
});
