import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import type { ServerNode, RoleNode } from '../../src/core/seams/role.ts';
import { roleIn } from '../../test/support/sole-role.ts';
import { fakeGateway, type Reply } from './gateway.fixture.ts';
import { etcd } from './system.ts';

const members = nodeIds(3);
const [n1, n2] = members as [NodeId, NodeId];

describe('the command of a node', () => {
  const command = (node: ServerNode) => roleIn(etcd).command!(node as RoleNode);
  const clientAddress = { host: '127.9.1.2', port: 2379, others: {} };
  const folders = { dataFolder: '/disk', temporaryFolder: '/tmp/dsp' };
  const settings = {
    id: n2,
    listenHost: '127.9.0.2',
    members,
    clientAddress,
    ...folders,
    seed: 's',
  };

  test('listens at its address and knows its peers by their names', () => {
    expect(command({ ...settings, options: {} }).join(' ')).toBe(
      'etcd --name n2 --data-dir /disk' +
        ' --listen-peer-urls http://127.9.0.2:2380 --initial-advertise-peer-urls http://n2:2380' +
        ' --listen-client-urls http://127.9.0.2:2379 --advertise-client-urls http://n2:2379' +
        ' --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380' +
        ' --initial-cluster-state new --heartbeat-interval 50 --election-timeout 600' +
        ' --snapshot-count 100 --backend-batch-limit 10000',
    );
  });

  test('names a file as a process, in which only a restart joins an existing cluster', () => {
    const server: ServerNode = { ...settings, options: {} };
    const node: RoleNode = { ...(server as RoleNode), runtime: 'process' };
    const fileOf = (each: RoleNode): unknown =>
      JSON.parse(roleIn(etcd).temporaryFiles!(each)['etcd.json']!);
    expect(command(node)).toEqual(['etcd', '--config-file', '/tmp/dsp/etcd.json']);
    expect(fileOf(node)).toMatchObject({ 'initial-cluster-state': 'new', 'snapshot-count': 100 });
    expect(fileOf({ ...node, isRestart: true })).toMatchObject({
      'initial-cluster-state': 'existing',
    });
  });

  test('has the times that the options ask for', () => {
    const options = { 'heartbeat-interval': '10', 'election-timeout': '99' };
    expect(command({ ...settings, options })).toEqual(
      expect.arrayContaining(['--heartbeat-interval', '10', '--election-timeout', '99']),
    );
  });
});

describe('the status of a node', () => {
  const status = (leader = '0'): Reply => ({
    json: { 'raft.status': { id: '16', term: 5, commit: 9, lead: Number(leader).toString(16) } },
  });
  const list: Reply = {
    json: {
      header: {},
      members: [
        { ID: '11', name: 'n1' },
        { ID: '22', name: 'n2' },
        { ID: '33', clientURLs: [] },
      ],
    },
  };
  const asked = async (replies: readonly Reply[], timeoutMs = 5000) => {
    await using gateway = await fakeGateway(replies);
    return await roleIn(etcd).status({ ...gateway.address, others: {} }, timeoutMs, n2, {});
  };

  test.each([
    ['that follows', '11', { role: 'follower', leader: n1 }],
    ['that leads', '22', { role: 'leader', leader: n2 }],
    ['that knows no leader', undefined, { role: 'follower', leader: undefined }],
    ['whose leader has no name yet', '33', { role: 'follower', leader: undefined }],
    ['whose leader is no member', '44', { role: 'follower', leader: undefined }],
  ])('%s', async (_, leader, expected) => {
    expect(await asked([list, status(leader)])).toEqual({
      node: n2,
      generation: 5,
      hasGeneration: true,
      highWaterMark: 9,
      ...expected,
    });
  });

  test('needs the members again only for an unknown leader, or a lost connection', async () => {
    const replaced: Reply = { json: { header: {}, members: [{ ID: '44', name: 'n1' }] } };
    const polls: Reply[][] = [
      [list, status('11')],
      [status('22')],
      [status('44'), replaced],
      [(_, socket) => socket.destroy(), list, status('22')],
    ];
    await using gateway = await fakeGateway(polls.flat());
    const address = { ...gateway.address, others: {} };
    for (const leader of [n1, n2, n1, n2])
      expect(await roleIn(etcd).status(address, 5000, n2, {})).toMatchObject({ leader });
    expect(gateway.sockets).toHaveLength(2);
  });

  test('is not known where the node refuses, or does not respond', async () => {
    await expect(asked([{ status: 503, json: { message: 'no' } }])).rejects.toThrow('no');
    const stopped = { json: { 'raft.status': { id: '0', term: 0, commit: 0, lead: '0' } } };
    await expect(asked([list, stopped])).rejects.toThrow('no running Raft node');
    await expect(asked([() => {}], 50)).rejects.toThrow();
  });
});
