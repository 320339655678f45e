import { join } from 'node:path';
import { inspect } from 'node:util';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { hasRedis, startRedis } from '../../../test/support/queue.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { queueAddress } from './address.ts';
import { connect } from './server.ts';

/** The notes and the server's reply, or all that the error holds. */
async function attempt(...address: Parameters<typeof queueAddress>): Promise<string> {
  const notes: string[] = [];
  try {
    const onNote = (line: string): void => void notes.push(line);
    using server = await connect(queueAddress(...address), { awaySecondsMax: undefined, onNote });
    return [...notes, await server.redis.ping()].join();
  } catch (thrown) {
    return inspect(thrown, { depth: null });
  }
}

describe.runIf(hasRedis)('connecting', () => {
  test('a wrong password, database or port is an error that does not hold the password', async () => {
    await using server = await startRedis(['--requirepass', 'sesame']);
    expect(await attempt(server.url, 'sesame')).toBe('PONG');
    expect(await attempt(server.url)).toMatch(/NOAUTH[^]*DSP_QUEUE_PASSWORD/);
    expect(await attempt(server.url, 'barley')).toMatch(/^(?![^]*barley).*WRONGPASS/);
    expect(await attempt(`${server.url}/99`, 'sesame')).toContain('DB index is out of range');
    await server.kill();
    expect(await attempt(server.url)).toContain('ECONNREFUSED');
  });

  test('a server that evicts keys is usable, with a warning', async () => {
    await using server = await startRedis(['--maxmemory-policy', 'allkeys-lru']);
    expect(await attempt(server.url)).toMatch(/is allkeys-lru, not noeviction,PONG$/);
  });

  test('TLS needs the private authority, and the certificate that the server asks for', async () => {
    using folder = temporaryFolder();
    const cert = join(folder.path, 'cert.pem');
    const key = join(folder.path, 'key.pem');
    await execa`openssl req -x509 -newkey ed25519 -nodes -subj /CN=queue -addext subjectAltName=IP:127.0.0.1 -out ${cert} -keyout ${key}`;
    const tls = `--tls-port PORT --tls-cert-file ${cert} --tls-key-file ${key} --tls-ca-cert-file ${cert}`;
    await using server = await startRedis(`--port 0 ${tls}`.split(' '));
    const url = server.url.replace('redis', 'rediss');
    expect(await attempt(url, '', { ca: cert, cert, key })).toBe('PONG');
    expect(await attempt(url, '', { cert, key })).toContain('--queue-ca names');
    expect(await attempt(url, '', { ca: cert })).toContain('--queue-cert');
    expect(await attempt(server.url)).toContain('rediss:// is with TLS');
  });
});
