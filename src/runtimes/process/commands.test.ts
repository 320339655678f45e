import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { replicatedLog } from '../../../nodes/replicated-log/system.ts';
import { clusterSpec } from '../../../test/support/cluster-spec.ts';
import { isAvailable } from '../../../test/support/needs.ts';
import { withServer } from '../../../test/support/sole-role.ts';
import { nodeIds, type NodeId } from '../../core/model/ids.ts';
import type { ServerNode, Role } from '../../core/seams/role.ts';
import type { NodeConfig } from '../../core/seams/system.ts';
import { nodeFolder } from '../nodes.ts';
import { nodeCommandOf, dataFolderOf, withoutNames } from './commands.ts';
import { noHostsFile } from './hosts-file.ts';
import type { AddressPlan } from '../network/address-plan.ts';

const nodes = nodeIds(3);
const [n1, n2] = nodes as [NodeId, NodeId];

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-test-'));
  for (const node of nodes) mkdirSync(nodeFolder(folder, node), { recursive: true });
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Node nI is at 127.128.0.I, the link from nI to nJ at 127.128.I.J. */
const places: AddressPlan = {
  toxiproxy: { host: '127.128.0.0', port: 8474 },
  toxiproxyIn: [],
  node: (node) => ({ host: `127.128.0.${node.slice(1)}`, port: 2379, others: {} }),
  nodeIn: (node) => ({
    listenHost: `127.128.0.${node.slice(1)}`,
    prefix: [],
    clientHosts: ['127.128.0.9'],
  }),
  client: (node) => ({ host: `127.128.${node.slice(1)}.0`, port: 2379, others: {} }),
  link: ({ from, to }) => ({ host: `127.128.${from.slice(1)}.${to.slice(1)}`, port: 2380 }),
  proxyAddresses: () => [],
};

describe('the command of a server', () => {
  const command = (told: ServerNode) => [
    process.execPath,
    '--name',
    told.id,
    '--listen',
    told.listenHost,
  ];
  const ports = { client: 2379, peers: [2380] };

  const of = (server: Partial<Role> = {}) => {
    const node = { ports, command, ...server };
    const system = withServer(replicatedLog, node);
    return nodeCommandOf(
      clusterSpec({ system, runFolder: folder, options: { fast: 'true' } }),
      places,
      n1,
      join(folder, 'tmp'),
    );
  };

  const withHostsFiles = test.runIf(isAvailable('namespaces', noHostsFile()));

  withHostsFiles("is its own, with the node's name, under the node's hosts file", () => {
    const started = of();
    const own = [process.execPath, '--name', 'n1', '--listen', '127.128.0.1'];
    expect([started.file, ...started.arguments]).toEqual(own);
    expect(started.confinement.mounts).toContain(join(nodeFolder(folder, n1), 'hosts'));
    expect(started).toMatchObject({
      node: n1,
      folder: nodeFolder(folder, n1),
      address: places.node(n1),
    });
  });

  withHostsFiles('in whose hosts file each peer is the link to it, and clients have a name', () => {
    of();
    const lines = readFileSync(join(nodeFolder(folder, n1), 'hosts'), 'utf8')
      .trim()
      .split('\n');
    expect(lines.slice(-3)).toEqual(['127.128.0.1 n1', '127.128.1.2 n2', '127.128.1.3 n3']);
    expect(lines).toContain('127.128.0.9 clients');
    expect(lines.some((line) => line.endsWith(' localhost'))).toBe(true);
  });

  test('has a separate temporary folder, unless it names another', () => {
    expect(of().environment['TMPDIR']).toBe(join(folder, 'tmp', 'n1'));
    expect(of({ environment: () => ({ TMPDIR: '/tmp' }) }).environment['TMPDIR']).toBe('/tmp');
  });

  test('may use all settings of the node', () => {
    const told: ServerNode[] = [];
    const { environment, dataFolder } = of({
      environment(node) {
        told.push(node);
        return { DATA: node.dataFolder };
      },
    });
    expect(environment).toMatchObject({ DATA: dataFolder });
    expect(told).toEqual([
      {
        id: n1,
        role: 'node',
        runtime: 'process',
        nodes: Object.fromEntries(nodes.map((host) => [host, { host, port: 2379, others: {} }])),
        ipAddresses: { n1: '127.128.0.1', n2: '127.128.1.2', n3: '127.128.1.3' },
        listenHost: '127.128.0.1',
        members: nodes,
        clientAddress: places.client(n1),
        dataFolder: join(nodeFolder(folder, n1), 'data'),
        temporaryFolder: join(folder, 'tmp', 'n1'),
        seed: 's/node/n1',
        options: { fast: 'true' },
      },
    ]);
  });
});

test('a server gets the absolute path of its disk where that of the run is relative', () => {
  const runFolder = relative(process.cwd(), folder);
  expect(dataFolderOf({ runFolder }, n1)).toBe(join(nodeFolder(folder, n1), 'data'));
});

test('a server finds its temporary folder empty at each start', () => {
  const node = { ports: { client: 1, peers: [] }, command: () => ['true'] };
  const spec = clusterSpec({ system: withServer(replicatedLog, node), runFolder: folder });
  const temporary = join(folder, 'tmp');
  nodeCommandOf(spec, places, n1, temporary);
  writeFileSync(join(temporary, 'n1', 'server.sock'), '');
  nodeCommandOf(spec, places, n1, temporary);
  expect(readdirSync(join(temporary, 'n1'))).toEqual([]);
});

test("the command of a program of ours tells it its links' addresses, and to end with the controller", () => {
  const spec = clusterSpec({ system: replicatedLog, runFolder: folder });
  const { file, environment } = nodeCommandOf(spec, places, n2, join(folder, 'tmp'));
  expect(file).toBe(process.execPath);
  expect(JSON.parse(environment['DSP_NODE']!) as NodeConfig).toMatchObject({
    id: n2,
    listen: places.node(n2),
    peers: { n1: { host: '127.128.2.1', port: 2380 }, n3: { host: '127.128.2.3', port: 2380 } },
    endsWithStdin: true,
    seed: 's/node/n2',
  });
});

describe("the host's own hosts file", () => {
  test.each([
    ['keeps what names others', '127.0.0.1 localhost vm', ['127.0.0.1 localhost vm']],
    ['loses a line that names nodes alone', '10.0.0.1 n1\n10.0.0.2\tN2  n1', []],
    ['keeps the other names of such a line', '127.0.0.1 localhost n1', ['127.0.0.1 localhost']],
    ['keeps names that begin like those of nodes', '10.0.0.1 n10 n1.lan', ['10.0.0.1 n10 n1.lan']],
    ['loses comments and blank lines', '# n1 here\n\n  \n::1 lo # n1', ['::1 lo']],
  ])('%s', (_, text, lines) => {
    expect(withoutNames(text, nodes)).toEqual(lines);
  });
});
