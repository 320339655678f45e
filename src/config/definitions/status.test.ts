import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { nodeIds } from '../../core/model/ids.ts';
import type { NodeAddress, NodeStatus } from '../../core/seams/system.ts';
import { settledOf, statusCallOf } from './status.ts';

const [n1, n2] = nodeIds(2) as [NodeStatus['node'], NodeStatus['node']];
const nowhere: NodeAddress = { host: '127.0.0.1', port: 1, others: {} };
const script = { greets: false, ask: new TextEncoder().encode('PING\r\n') };

let server: Server;
afterEach(() => server?.close());

async function listening(onConnection: (socket: Socket) => void): Promise<NodeAddress> {
  server = createServer(onConnection).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port, others: {} };
}

describe('a node is ready', () => {
  test('when its client port responds to the probe', async () => {
    const address = await listening((socket) => socket.on('data', () => socket.end('+PONG\r\n')));
    expect(await statusCallOf({}, script)(address, 5000, n1, {})).toEqual({
      node: 'n1',
      role: 'member',
      leader: undefined,
      generation: 0,
    });
  });

  test('not when the port is open but nothing responds', async () => {
    const address = await listening((socket) => socket.destroy());
    await expect(statusCallOf({}, script)(address, 5000, n1, {})).rejects.toThrow(
      /did not respond|refused/,
    );
  });

  test('not when nothing listens', async () => {
    await expect(statusCallOf({}, script)(nowhere, 5000, n1, {})).rejects.toThrow(/refused/);
  });

  test('when its ready function passes, and not when it returns false, throws or times out', async () => {
    const asking = (ready: () => unknown) => statusCallOf({ ready }, script)(nowhere, 20, n1, {});
    await expect(asking(() => undefined)).resolves.toMatchObject({ node: 'n1' });
    await expect(asking(() => Promise.resolve(false))).rejects.toThrow('not ready');
    await expect(asking(() => Promise.reject(new Error('no')))).rejects.toThrow('no');
    await expect(asking(() => new Promise(() => {}))).rejects.toThrow(/timeout/);
  });
});

test('the health functions get the options of the run', async () => {
  const options = { reads: 'primary' };
  const asked: unknown[] = [];
  const own = {
    ready: (_: unknown, { options: given }: { options: unknown }) => void asked.push(given),
    status: (_: unknown, { options: given }: { options: unknown }) => (asked.push(given), {}),
  };
  await statusCallOf(own, script)(nowhere, 5000, n1, options);
  expect(asked).toEqual([options, options]);
});

describe('leadership', () => {
  const asking = (leader: string | undefined) =>
    statusCallOf({ status: () => ({ leader, generation: 3 }) }, script)(nowhere, 5000, n1, {});

  test.each([
    ['n1', 'leader'],
    ['n2', 'follower'],
    [undefined, 'member'],
  ])('a node that names %s is a %s', async (leader, role) => {
    expect(await asking(leader)).toMatchObject({ node: 'n1', role, leader, generation: 3 });
  });
});

describe('a cluster has settled', () => {
  const naming = (...leaders: (NodeStatus['node'] | undefined)[]): NodeStatus[] =>
    leaders.map((leader) => ({ node: n1, role: 'member', leader, generation: 0 }));
  const status = () => ({});

  test('when every node responds, if none reports a leader', () => {
    expect(settledOf({})(naming(undefined, undefined), 2)).toBe(true);
    expect(settledOf({})(naming(undefined), 2)).toBe(false);
  });

  test('when all report the same leader', () => {
    expect(settledOf({ status })(naming(n2, n2), 2)).toBe(true);
    expect(settledOf({ status })(naming(n1, n2), 2)).toBe(false);
    expect(settledOf({ status })(naming(undefined, undefined), 2)).toBe(false);
  });

  test('when the settled function of the definition returns true', () => {
    expect(settledOf({ settled: (all) => all.length === 1 })(naming(n1), 2)).toBe(true);
  });
});
