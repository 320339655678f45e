import { describe, expect, test } from 'vitest';
import { runSource } from './simulated-program.fixture.ts';

const imports = `
import child from 'node:child_process';
import cluster from 'node:cluster';
import dgram from 'node:dgram';
import http2 from 'node:http2';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';
import util from 'node:util';
import vm from 'node:vm';
import worker from 'node:worker_threads';
import zlib from 'node:zlib';
`;

describe('a call of what is not simulated', () => {
  test.each([
    ["child.spawn('ls')", 'child_process.spawn'],
    ['cluster.fork()', 'cluster.fork'],
    ["new worker.Worker('./x.js')", 'worker_threads.Worker'],
    ["tls.connect(443, 'n1')", 'tls.connect'],
    ["https.get('https://n1')", 'https.get'],
    ["fetch('https://n1')", 'fetch of https://n1'],
    ["http2.connect('http://n1')", 'http2.connect'],
    ["vm.runInNewContext('1')", 'vm.runInNewContext'],
    ['util.debounce(() => {}, 10)', 'util.debounce'],
    ["zlib.zipFiles(['a'])", 'zlib.zipFiles'],
    ["new WebSocket('ws://n1')", 'the global WebSocket'],
    ["process.dlopen({}, 'x.node')", 'process.dlopen of the native add-on of x.node'],
    ["net.connect('/run/x.sock')", 'a Unix socket, /run/x.sock'],
    ["net.connect(80, 'db')", 'a connection out of the cluster, to db,'],
    ["dgram.createSocket('udp4').send('x', 80, 'db')", 'a datagram out of the cluster, to db,'],
  ])('%s is refused by its name', async (call, refused) => {
    const run = await runSource(`${imports}; await ${call};`);
    expect(run.refused).toEqual([refused]);
  });

  test('is refused when it is made, not when its module is imported or its class extended', async () => {
    const run = await runSource(`${imports}
      class Later extends worker.Worker {}
      new https.Agent({ keepAlive: true });
      console.log(worker.isMainThread, cluster.isPrimary, typeof WebSocket, typeof Later);
      process.exit();`);
    expect(run).toMatchObject({ refused: [], ends: ['n1: exit code 0'] });
    expect(run.log).toEqual(['n1: true true function function']);
  });
});
