/** The probes that need no root and no daemon, on folders and programs that the tests make. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { runtimes } from '../../run/plan/runtimes.ts';
import { probeDisk } from './disk.ts';
import { probeNode } from './node.ts';
import type { Probe } from './probe.ts';
import { probeNpm, probeToxiproxy } from './programs.ts';
import { probeRuntimes } from './runtimes.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-probes-'))));
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const run = (probe: Probe, outFolder = folder) => probe({ outFolder, images: {} });

describe('the disk', () => {
  test('is measured in the closest folder that exists, and nothing is left there', async () => {
    const { status, description } = await run(probeDisk, join(folder, 'not/yet'));
    expect(status).not.toBe('fail');
    expect(description).toMatch(/\d GiB/);
    expect(description).toContain(folder);
    expect(description).not.toContain('not/yet');
    expect(readdirSync(folder)).toEqual([]);
  });

  test('fails where no folder can be made, and names the flag for another', async () => {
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
    ['is missing', undefined],
    ['fails', 'echo 11.2.3; exit 1'],
    ['prints nothing', 'true'],
  ])('an npm that %s is a warning with a remedy', async (_, script) => {
    if (script !== undefined) install('npm', script);
    expect(await run(probeNpm)).toMatchObject({ status: 'warn', remedy: expect.any(String) });
  });

  test('Toxiproxy is reported with its version', async () => {
    install('toxiproxy-server', '[ "$1" = -version ] && echo toxiproxy-server version 2.12.0');
    expect(await run(probeToxiproxy)).toEqual({
      status: 'ok',
      description: 'toxiproxy-server 2.12.0',
    });
  });

  test('a missing Toxiproxy is no warning, because one is embedded', async () => {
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

test('every runtime is listed with its faults', async () => {
  const { description } = await run(probeRuntimes);
  for (const [name, { capabilities }] of Object.entries(runtimes))
    expect(description).toMatch(new RegExp(`\\b${name}\\b[^:]*: ${[...capabilities].join(', ')}`));
});
