/** Separate networks for a user other than root. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { readRunRecord, type RunRecord } from '../../src/runtimes/leftovers/run-record.ts';
import { isolatedFolder, launcher, nothingLeft } from '../support/dsp.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

/** The PATH is that of a Debian user, without `nft`. */
const node = (args: readonly string[], PATH = '/usr/bin:/bin') =>
  execa(asUser[0]!, [...asUser.slice(1), process.execPath, ...args], {
    reject: false,
    stdin: 'ignore',
    env: { CI: 'true', NO_COLOR: '1', PATH },
  });

const dspTest = (flags: string, PATH?: string) => {
  const config = ['--config', 'test/fixtures/configs/wildcard.config.ts'];
  return node([launcher, 'test', ...config, '--out', folder, ...flags.split(' ')], PATH);
};

/** The record of the other user's run, once its last node has been started. */
function recordWithNodes(): RunRecord | undefined {
  const temporary = join(folder, 'tmp');
  return readdirSync(temporary, { recursive: true, encoding: 'utf8' })
    .filter((path) => /^dsp-[^/]+\/[^/]+\.json$/.test(path))
    .flatMap((path) => readRunRecord(join(temporary, path)))
    .find(({ groups }) => groups.some(({ what }) => what === 'n3'));
}

describe.runIf(hasNetworks && hasUserNamespaces())('without root', () => {
  test('instances that all listen at 0.0.0.0 run, and restart after a kill', async () => {
    const { exitCode, stdout, stderr } = await dspTest('--nemesis kill');
    expect(exitCode, stdout + stderr).toBe(0);
    expect(stdout).toMatch(/kills?, .*took effect/);
    const log = readFileSync(join(folder, 'latest/dsp.log'), 'utf8');
    expect(log).toContain('each node has a separate network');
  });

  test('clients see refusals, silence and recovery as they do under root', async () => {
    const { stdout, stderr } = await node(['test/fixtures/programs/client-outcomes.ts', folder]);
    expect(stderr).toBe('');
    expect(JSON.parse(stdout)).toEqual({
      healthy: 'ok',
      disconnect: { client: 'ECONNREFUSED', otherNode: 'ok', hasStatus: true },
      'after disconnect': 'ok',
      blackhole: { client: 'TimeoutError', otherNode: 'ok', hasStatus: true },
      'after blackhole': 'ok',
      cut: 'silent',
      'after cut': 'open',
      'other port after kill': 'ECONNREFUSED',
    });
  });

  test('nothing is left after dsp is killed', async () => {
    const running = dspTest('--nemesis none --time-limit 200');
    const record = await vi
      .waitUntil(recordWithNodes, { timeout: 100_000, interval: 50 })
      .finally(() => running.kill('SIGKILL'));
    expect(record.groups.map(({ what }) => what)).toContain('relay');
    await nothingLeft(record);
  });

  test('where the firewall is unavailable, a port conflict says what to do', async () => {
    const bin = join(folder, 'bin');
    mkdirSync(bin);
    const script = '#!/bin/sh\necho "Error: Operation not supported" >&2; exit 1\n';
    writeFileSync(join(bin, 'nft'), script, { mode: 0o755 });
    const path = [bin, '/usr/bin', '/bin'].join(delimiter);
    const { exitCode, stderr } = await dspTest('--nemesis none', path);
    expect(exitCode).toBe(69);
    expect(stderr).toMatch(/this run is not isolated.*EADDRINUSE/s);
    expect(stderr).toMatch(/Operation not supported.*listenHost.*nftables/s);
  });
});
