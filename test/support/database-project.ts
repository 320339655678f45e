/** A user's project with the services and drivers of `test/fixtures/databases`. */
import { cpSync, existsSync, symlinkSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { installedPaths } from '../../src/core/host/installed.ts';
import { builtPackage } from './built.ts';
import { hasProgram, isAvailable, type Need } from './needs.ts';
import { ownProject, type OwnProject } from './own-project.ts';

const isInstalled = (need: Need, program: string): boolean =>
  isAvailable(need, installedPaths(program).length > 0 ? undefined : `${program} is missing`);

export const hasDatabases = (): boolean =>
  [
    hasProgram('compiler', 'cc'),
    isInstalled('postgresql', 'initdb'),
    isInstalled('redis', 'redis-server'),
    isInstalled('mysql', 'mariadbd'),
  ].every(Boolean);

/** The programs of a conda environment with a second version of PostgreSQL, and with Valkey. */
export function condaPrograms(): string | undefined {
  const folder = join(process.env['DSP_TEST_CONDA'] ?? '', 'bin');
  const isThere = ['postgres', 'valkey-server'].every((name) => existsSync(join(folder, name)));
  const whyNot = 'DSP_TEST_CONDA names no conda environment with postgresql and valkey-server';
  return isAvailable('conda', isThere ? undefined : whyNot) ? folder : undefined;
}

export async function databaseProject(): Promise<OwnProject> {
  const project = await ownProject([]);
  const { folder: cwd } = project;
  const links = ['dsp-harness', '@types/node'].map((name) => join(cwd, 'node_modules', name));
  // npm must not take these links for packages of its own.
  for (const link of links) unlinkSync(link);
  cpSync('test/fixtures/databases', cwd, { recursive: true });
  await execa('npm', ['install', '--ignore-scripts', '--no-audit', '--no-fund'], {
    cwd,
    env: { npm_config_strict_allow_scripts: 'false' },
  });
  symlinkSync(builtPackage, links[0]!);
  // Generating needs no engine, but Prisma would download one, and check for updates.
  await execa(process.execPath, ['node_modules/prisma/build/index.js', 'generate'], {
    cwd,
    env: { PRISMA_SCHEMA_ENGINE_BINARY: '/bin/true', CHECKPOINT_DISABLE: '1' },
  });
  return project;
}
