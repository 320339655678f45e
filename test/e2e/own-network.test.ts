/** Servers that know nothing of dsp, each with a network of its own. */
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import type { RoleNode } from '../../src/core/seams/role.ts';
import type { AddressedCluster } from '../../src/core/seams/runtime.ts';
import type { System } from '../../src/core/seams/system.ts';
import { verifyLinks } from '../../src/run/phases/open-links.ts';
import { processRuntime } from '../../src/runtimes/process/runtime.ts';
import { clusterSpec } from '../support/cluster-spec.ts';
import { freshFolder, nothingLeft, recordOf } from '../support/dsp.ts';
import { askServer, namedPeers, type PeerView } from '../support/named-peers.ts';
import { hasNetworks } from '../support/networks.ts';
import { roleIn, withRole } from '../support/sole-role.ts';

const nodes = nodeIds(3);
const [n1, n2, n3] = nodes as [NodeId, NodeId, NodeId];
const never = new AbortController().signal;

let runFolder: string;
beforeEach(() => void (runFolder = freshFolder()));
afterEach(() => rmSync(runFolder, { recursive: true, force: true }));

const server = roleIn(namedPeers);

/** The server's port 4703 is not declared. */
const start = (change: Partial<typeof server> = {}, network: 'auto' | 'own' = 'own') => {
  const node = { ...server, ports: { client: 4701, peers: [4702] }, ...change };
  const system: System = withRole(namedPeers, node);
  const spec = clusterSpec({ system, nodes, runFolder });
  return processRuntime({ toxiproxy: 'embedded', network }).start(spec, never);
};

const viewsOf = async (cluster: AddressedCluster, node: NodeId) => {
  const address = cluster.clientAddress(node);
  const { views } = await askServer<{ views: PeerView[] }>(address, '/peers');
  return views;
};

/** What the node's peers answered, at the declared port and at the other, until it is as wanted. */
const untilAnswered = (cluster: AddressedCluster, node: NodeId, wanted: object) =>
  vi.waitFor(
    async () => {
      const views = await viewsOf(cluster, node);
      expect(Object.fromEntries(views.map((each) => [each.peer, each.answered]))).toEqual(wanted);
    },
    { timeout: 60_000, interval: 50 },
  );

const both = [true, true];
const neither = [false, false];

describe.runIf(hasNetworks)('servers with networks of their own', () => {
  test('listen at any address, have one each, and are cut off at all ports', async () => {
    const everywhere = (told: RoleNode) => server.command!({ ...told, listenHost: '0.0.0.0' });
    const cluster = await start({ command: everywhere });
    const record = recordOf(runFolder)!;
    {
      await using _ = cluster;
      await verifyLinks(cluster, 30_000, never);
      const of1 = await viewsOf(cluster, n1);
      const of3 = await viewsOf(cluster, n3);
      const { address } = of1.find(({ peer }) => peer === n2)!;
      expect(address).toBe(cluster.clientAddress(n2).host);
      expect(of3.find(({ peer }) => peer === n2)!.address).toBe(address);

      for (const kind of ['blackhole', 'disconnect'] as const) {
        await untilAnswered(cluster, n1, { [n2]: both, [n3]: both });
        await cluster.links.install({ from: n1, to: n2 }, { kind });
        expect(await cluster.links.probe({ from: n1, to: n2 }, 400)).toMatchObject({
          forward: kind === 'blackhole' ? 'silent' : 'refused',
        });
        await untilAnswered(cluster, n1, { [n2]: neither, [n3]: both });
        // Nothing that n1 sends arrives, and a connection needs both ways.
        await untilAnswered(cluster, n2, {
          [n1]: kind === 'blackhole' ? neither : both,
          [n3]: both,
        });
        await cluster.links.healAll();
        expect(await cluster.links.probe({ from: n1, to: n2 }, 10_000)).toMatchObject({
          forward: 'open',
        });
      }

      const clients = { from: 'clients', to: n1 } as const;
      await cluster.links.install(clients, { kind: 'blackhole' });
      await expect(askServer(cluster.clientAddress(n1), '/', { timeoutMs: 400 })).rejects.toThrow();
      expect(await cluster.nodes.status(n1), 'the controller needs no link').toBeDefined();
      await cluster.links.heal(clients);
      await askServer(cluster.clientAddress(n1), '/');
    }
    await nothingLeft(record);
    const [subnet] = /^\d+\.\d+\.\d+\./.exec(cluster.clientAddress(n1).host)!;
    const addresses = Object.values(networkInterfaces()).flatMap((found = []) => found);
    expect(addresses.filter((each) => each.address.startsWith(subnet))).toEqual([]);
  });

  test('are not possible for root of a user namespace, who may not connect them', async () => {
    const module = new URL('../../src/runtimes/network/namespaces/available.ts', import.meta.url)
      .href;
    const script = `import { noNetworks } from '${module}'; console.log(noNetworks())`;
    const program = [process.execPath, '--input-type=module', '-e', script];
    const why = async (...command: string[]) => (await execa(command[0]!, command.slice(1))).stdout;
    expect(await why(...program)).toBe('undefined');
    expect(await why('unshare', '--map-root-user', ...program)).toContain('not permitted');
  });

  test('what they need outside is named, and never gets them the host’s network', async () => {
    const database = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
    await once(database, 'listening');
    const { port } = database.address() as AddressInfo;
    const command = (told: RoleNode) => {
      const [node, program, ...args] = server.command!(told);
      const script = `fetch('http://localhost:${port}').then(() => import('${program}'))`;
      return [node!, '-e', script, '--', ...args];
    };
    await expect(start({ command }, 'auto')).rejects.toMatchObject({
      code: 'environment',
      message: expect.stringMatching(/^node n\d exited during startup/),
      hint: expect.stringContaining(`outside: ['localhost:${port}']`),
    });
    database.close();
  });
});
