/** The probes that need no root and no daemon, on folders and programs that the tests make. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { probeDisk } from './disk.ts';
import { probeLoad } from './load.ts';
import type { DoctorProbe } from './probe.ts';
import { probeNode, probeNpm, probeToxiproxy, programVersion } from './programs.ts';
import { hostCapabilities } from '../../runtimes/capabilities.ts';
import { diagnoseRuntimes, faultSupportTable } from './runtimes.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-probes-'))));
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const run = (probe: DoctorProbe, outFolder = folder) => probe({ outFolder, images: {} });

test('a load needs its program, and then a sandbox', async () => {
  const path = join(folder, 'stress');
  expect(await probeLoad(path)).toEqual({
    status: 'warn',
    description: `the command ${path} was not found`,
  });
  writeFileSync(path, '', { mode: 0o755 });
  expect((await probeLoad(path)).description).toContain('sandbox');
});

describe('the disk', () => {
  test('is measured in the closest folder that exists, and nothing is left there', async () => {
    const { status, description } = await run(probeDisk, join(folder, 'not/yet'));
    expect(status).not.toBe('fail');
    expect(description).toMatch(/\d GiB/);
    expect(description).toContain(folder);
    expect(description).not.toContain('not/yet');
    expect(readdirSync(folder)).toEqual([]);
  });

  test('fails if no folder can be created, and suggests --out', async () => {
    const file = join(folder, 'file');
    writeFileSync(file, '');
    expect(await run(probeDisk, join(file, 'results'))).toEqual({
      status: 'fail',
      description: expect.stringContaining(file),
      remedy: expect.stringContaining('--out'),
    });
  });
});

describe('programs', () => {
  beforeEach(() => void vi.stubEnv('PATH', folder));

  const install = (name: string, script: string): void =>
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

  test('npm is reported with the first line that it prints', async () => {
    install('npm', 'echo 11.2.3; echo notice');
    expect(await run(probeNpm)).toEqual({ status: 'ok', description: 'npm 11.2.3' });
  });

  test.each([
    ['is missing', undefined, 'no npm on PATH'],
    ['fails', 'echo 11.2.3; exit 1', 'npm --version failed'],
    ['prints nothing', 'true', 'npm --version printed nothing'],
  ])('an npm that %s is a warning with a remedy', async (_, script, description) => {
    if (script !== undefined) install('npm', script);
    expect(await run(probeNpm)).toMatchObject({
      status: 'warn',
      description,
      remedy: expect.any(String),
    });
  });

  test('a program that hangs is not reported as missing', async () => {
    install('npm', 'exec /bin/sleep 1000');
    expect(await programVersion('npm', '--version', 10)).toMatchObject({
      status: 'warn',
      description: 'npm --version did not finish within 0.01 s',
    });
  });

  test('Toxiproxy is reported with its version', async () => {
    install('toxiproxy-server', '[ "$1" = -version ] && echo toxiproxy-server version 2.12.0');
    expect(await run(probeToxiproxy)).toEqual({
      status: 'ok',
      description: 'toxiproxy-server 2.12.0',
    });
  });

  test('a missing Toxiproxy is not a warning, because one is embedded', async () => {
    expect(await run(probeToxiproxy)).toMatchObject({
      status: 'ok',
      description: expect.stringContaining('embedded'),
    });
  });
});

test('the Node that runs the tests is new enough', async () => {
  expect(await run(probeNode)).toEqual({
    status: 'ok',
    description: expect.stringContaining(process.versions.node),
  });
});

describe('faults by runtime', () => {
  test.each([
    ['nothing', [], 'kill', 'yes yes yes'],
    ['nothing', [], 'upgrade', 'yes yes no'],
    ['nothing', [], 'lost-message', 'maelstrom no maelstrom'],
    ['docker', ['docker'], 'kill', 'yes no yes'],
    ['servers', ['process'], 'kill', 'demo yes yes'],
    ['servers', ['process'], 'upgrade', 'no yes no'],
    ['clocks', ['process', 'docker'], 'clock', 'demo demo yes'],
    ['clocks', ['process', 'docker'], 'kill', 'yes yes yes'],
    ['disks', ['docker'], 'power-loss', 'yes demo Node.js'],
    ['databases', [], 'kill', 'yes yes Node.js'],
  ] as const)('with %s missing in %j, %s is: %s', (probe, unavailableIn, fault, cells) => {
    const { faults, description } = diagnoseRuntimes({
      databases: { status: 'ok' },
      [probe]: { status: 'warn', unavailableIn },
    });
    expect(Object.values(faults[fault]!).join(' ')).toBe(cells);
    expect(description.includes('docker')).toBe(probe !== 'docker');
  });

  test('a fault that the daemon does not allow is missing only in containers', () => {
    const { faults } = diagnoseRuntimes({
      docker: { status: 'ok', missingCapabilities: ['nodes.pause', ...hostCapabilities] },
    });
    const rows = ['pause', 'clock', 'power-loss', 'kill'].map((name) => faults[name]!);
    expect(rows.map((row) => row['docker'])).toEqual(['no', 'demo', 'demo', 'yes']);
    expect(rows.map((row) => row['process'])).toEqual(['yes', 'yes', 'yes', 'yes']);
  });

  test('the table names every fault within 80 columns', () => {
    const { faults } = diagnoseRuntimes({});
    const lines = faultSupportTable(faults, 80);
    expect(lines.join(' ').split(/[ ,]+/)).toEqual(expect.arrayContaining(Object.keys(faults)));
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  });
});
