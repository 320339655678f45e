/** A user's project with the services and drivers of `test/fixtures/databases`. */
import { cpSync, existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { installedPaths } from '../../src/core/host/installed.ts';
import { readWireLog } from '../../src/store/wire-log.ts';
import { builtPackage } from './built.ts';
import { launcher } from './dsp.ts';
import { installLocked } from './locked-packages.ts';
import { hasProgram, isAvailable, type Need } from './needs.ts';
import { ownProject, type OwnProject } from './own-project.ts';
import { scaled } from './size.ts';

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

/** `packages` is the fixture whose dependencies are installed. */
export async function databaseProject(
  packages: 'basic-drivers' | 'databases',
): Promise<OwnProject> {
  const project = await ownProject([]);
  cpSync('test/fixtures/databases', project.folder, { recursive: true });
  await installLocked(`test/fixtures/${packages}`, project.folder, builtPackage);
  return project;
}

type Environment = Readonly<Record<string, string>>;

export const lostUpdate =
  '--nemesis none --option lock=no --time-limit 1 --recovery-bound-seconds 2';

/** Commands in a project that `beforeAll` creates later. */
export function commandsIn(project: () => OwnProject) {
  const start = (args: readonly string[], env: Environment = {}) =>
    execa(process.execPath, [launcher, ...args], {
      cwd: project().folder,
      reject: false,
      all: true,
      env,
    });
  const run = (flags: string, env?: Environment) =>
    start(`test --seed 1 --quiet ${flags}`.split(' '), env);
  const latest = (name = ''): string => join(project().folder, 'results/latest', name);
  const lines = (name: string): string[] => readFileSync(latest(name), 'utf8').trim().split('\n');
  return { start, run, latest, lines };
}

type Commands = ReturnType<typeof commandsIn>;

export async function expectRepeatable(
  { run, lines }: Commands,
  system: string,
  name: string,
  env?: Environment,
): Promise<void> {
  const load = `--config servers.config.ts --system ${system} --workload ${system}-mix --rate 50`;
  const faults = '--nemesis kill,pause,lost-reply,clock,restart --option restart.target=db';
  const { exitCode, all } = await run(
    `${load} ${faults} --check-determinism --repeat ${scaled(1)}`,
    env,
  );
  expect(exitCode, all).toBe(0);
  expect(lines('history.jsonl').join()).toMatch(new RegExp(`"servers":\\["db: ${name} \\d`));
}

export async function expectLostUpdate(
  { run, lines, latest }: Commands,
  driver: string,
): Promise<void> {
  const { exitCode, all } = await run(`--system with-${driver} ${lostUpdate}`);
  expect(exitCode, all).toBe(1);
  const verdict = JSON.parse(lines('verdict.json').join('')) as { findings: Finding[] };
  const { columns, rows } = verdict.findings[0]!.interleaving!;
  expect(columns.length).toBeGreaterThan(1);
  const write = rows.find(({ text }) => /^(UPDATE |H?SET (?!TRANSACTION))/i.test(text))!;
  expect(`${write.text} ${write.parameters}`).toMatch(/'(\d+ )+'/);
  expect(rows.map(({ place }) => place).join()).toContain(`drivers/${driver}.js:`);
  // Each write ends its list of ids with that of its own action.
  const writes = readWireLog(latest())!
    .between(0, Infinity)
    .flatMap(({ text, parameters, action }) => {
      const [, id] = /'(?:\d+ )*(\d+) '/.exec(`${text} ${parameters.join()}`) ?? [];
      return id === undefined || !/^(UPDATE|H?SET) /i.test(text) ? [] : [Number(id) - action!];
    });
  expect(new Set(writes)).toEqual(new Set([0]));
  const files = globSync(`${latest()}/**`).filter((path) => statSync(path).isFile());
  expect(files.filter((path) => readFileSync(path, 'utf8').includes('hunter2'))).toEqual([]);
}
