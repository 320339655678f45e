import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer as createHttp2Server } from 'node:http2';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { namedPeers } from '../../test/support/named-peers.ts';
import { nodeIds } from '../core/model/ids.ts';
import { topologyOf } from '../core/model/topology.ts';
import { selfSigned } from '../network/links/certificate.ts';
import { tryEmptyConnection } from '../network/links/empty-connection.ts';
import { portCheck, type PortView } from './port-check.ts';
import { backlogAt, tcpTablesOf } from './tcp-table.ts';

const host = '127.0.0.1';

function checkOf(port: number, view: Partial<PortView> = {}, system = namedPeers) {
  const address = { host, port, others: {} };
  const running = { address, state: async () => 'running' as const };
  const backlog = async () => backlogAt(tcpTablesOf(process.pid), address);
  const check = portCheck({ system, topology: topologyOf({ nodes: 1 }) }, { backlog, ...view });
  return (timeoutMs = 4000) => check(nodeIds(1)[0]!, running, timeoutMs);
}

async function listen(server: Server): Promise<{ port: number; sockets: readonly Socket[] }> {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket));
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  await once(server.listen(0, host), 'listening');
  return { port: (server.address() as AddressInfo).port, sockets };
}

test.each<[string, () => Server]>([
  ['waits for a request', () => createServer()],
  ['never closes a connection', () => createServer({ allowHalfOpen: true })],
  ['greets', () => createServer((socket) => socket.write('hello'))],
  ['speaks HTTP/2', () => createHttp2Server()],
  ['speaks TLS', () => createTlsServer(selfSigned())],
])('a server that %s is ready, and receives no byte', async (_, create) => {
  const { port, sockets } = await listen(create());
  await checkOf(port)();
  expect(sockets.map(({ bytesRead }) => bytesRead)).toEqual([0]);
});

test('a service that refuses plain HTTP is ready', async () => {
  const { port } = await listen(createTlsServer(selfSigned()));
  const service = { ...namedPeers, hasHttpClients: true } as const;
  await expect(checkOf(port, {}, service)()).resolves.toBeUndefined();
});

test('a forwarder without a server behind it is not ready', async () => {
  const { port } = await listen(createServer((socket) => socket.end()));
  await expect(checkOf(port, { isListening: async () => false })()).rejects.toThrow('refused');
  expect(await tryEmptyConnection({ host, port }, 1000, 10_000)).toBe('refused');
});

test.runIf(process.platform === 'linux')('a server that only listens is not ready', async () => {
  const listenAndWait = `const server = net.createServer().listen(0, '${host}', () => {
    fs.writeSync(1, String(server.address().port));
    fs.readSync(0, Buffer.alloc(1));
  })`;
  using child = spawn(process.execPath, ['--eval', listenAndWait]);
  const [port] = (await once(child.stdout, 'data')) as [Buffer];
  const check = checkOf(Number(port.toString()));
  await expect(check()).rejects.toThrow('listens, but does not serve');
  child.stdin.write('x');
  await expect(check(40_000)).resolves.toBeUndefined();
});
