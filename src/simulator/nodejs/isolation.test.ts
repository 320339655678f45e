/** Nothing of the real host reaches a simulated program, and the reverse. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runSource } from './simulated-program.fixture.ts';

test('requests and queries do not reach servers on the real loopback', async () => {
  let contacts = 0;
  const server = createServer((socket) => void (++contacts && socket.destroy())).listen(
    0,
    '127.0.0.1',
  );
  const resolver = createSocket('udp4', () => (contacts += 1)).bind(0, '127.0.0.1');
  onTestFinished(() => void [server.close(), resolver.close()]);
  await Promise.all([once(server, 'listening'), once(resolver, 'listening')]);
  const { log } = await runSource(`
    import dns from 'node:dns';
    import http from 'node:http';
    new http.ClientRequest('http://127.0.0.1:${(server.address() as AddressInfo).port}')
      .on('error', ({ code }) => console.log(code)).end();
    const resolver = new dns.Resolver();
    resolver.setServers(['127.0.0.1:${resolver.address().port}']);
    resolver.resolveTxt('example.test', ({ code }) => console.log(code));`);
  expect([log, contacts]).toEqual([['n1: ENOTFOUND', 'n1: ECONNREFUSED'], 0]);
});

test.each([
  ["db.exec(`VACUUM INTO '${path}'`)", 'a database file of node:sqlite'],
  ["db.prepare('ATTACH ? AS other').run(path)", 'a database file of node:sqlite'],
  ["db.setAuthorizer(() => 0); db.exec(`VACUUM INTO '${path}'`)", 'a database file of node:sqlite'],
  ['await sqlite.backup(db, path)', 'sqlite.backup'],
  ['v8.writeHeapSnapshot(path)', 'v8.writeHeapSnapshot'],
])('%s writes no real file', async (call, what) => {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-isolation-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { refused } = await runSource(`
    import sqlite from 'node:sqlite';
    import v8 from 'node:v8';
    const [db, path] = [new sqlite.DatabaseSync(':memory:'), ${JSON.stringify(join(folder, 'copy'))}];
    ${call};`);
  expect([refused, readdirSync(folder)]).toEqual([[what], []]);
});

test('keys, ids and dates depend on the seed alone', async () => {
  const source = `
    import crypto from 'node:crypto';
    const { subtle } = crypto;
    const pair = (...given) => crypto.generateKeyPairSync(...given).privateKey.export({ format: 'jwk' }).d;
    const hmac = await subtle.generateKey({ name: 'HMAC', hash: 'SHA-1' }, true, ['sign']);
    const ecdh = await subtle.generateKey({ name: 'ECDH', namedCurve: 'P-256' }, true, ['deriveBits']);
    for (const value of [
      crypto.randomUUIDv7(), pair('ed25519'), pair('ec', { namedCurve: 'P-256' }),
      pair('rsa', { modulusLength: 512 }), crypto.createECDH('secp256k1').generateKeys('hex'),
      crypto.generateKeySync('aes', { length: 128 }).export().toString('hex'),
      (await subtle.exportKey('jwk', hmac)).k, (await subtle.exportKey('jwk', ecdh.privateKey)).d,
      new Function('return Math.random()')(), Function('return this')().Math.random(),
    ]) console.log(value);`;
  const first = await runSource(source);
  const again = await runSource(source);
  const other = await runSource(source, { seed: 2 });
  expect(first.log).toHaveLength(10);
  expect(again).toEqual(first);
  expect(other.log.filter((line) => first.log.includes(line))).toEqual([]);
});
