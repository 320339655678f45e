/** docs/start/tutorial.md, followed block by block in an empty folder. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hasDatabases } from '../support/database-project.ts';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import { pinVersions } from '../support/npm.ts';
import { copyProject, follow, install } from '../support/tutorial.ts';
import { blocksOf, runLine } from '../support/walkthrough.ts';

const [installation, ...steps] = blocksOf('docs/start/tutorial.md');
const docker = await dockerForTests();
const timeout = 900_000;

let folder: string;
let installed: string;
beforeAll(async () => {
  folder = fs.mkdtempSync(join(tmpdir(), 'dsp-tutorial-'));
  installed = join(folder, 'checkout');
  await install(installation!.lines, installed);
}, timeout);
afterAll(() => fs.rmSync(folder, { recursive: true }));

/** Runs only the step that finds the bug, and waits less for the lost payments. */
const shortSweep = { DSP_OPTION: 'sweep.only=kill:db', DSP_RECOVERY_BOUND_SECONDS: '10' };

const lastPlan = (project: string): unknown =>
  JSON.parse(fs.readFileSync(join(project, 'results/latest/plan.json'), 'utf8'));

test.runIf(hasDatabases())('finds and fixes both bugs as processes', { timeout }, async () => {
  const project = await copyProject(installed, 'processes');
  await follow(steps, project, {
    envOf: (line) => (/dsp test +# exit status 1/.test(line) ? shortSweep : {}),
  });
  expect(lastPlan(project)).toMatchObject({ runtime: 'process' });
});

/** The local base image has no npm, so the packages are installed outside of it. */
async function buildWithoutRegistry(project: string, base: string): Promise<void> {
  const path = join(project, 'Dockerfile');
  const packages = join(project, 'packages');
  const dockerfile = fs.readFileSync(path, 'utf8');
  const [run, install] = /^RUN (.*)/m.exec(dockerfile)!;
  fs.mkdirSync(packages);
  pinVersions(packages);
  await runLine(`npm init --yes && ${install}`, packages);
  fs.writeFileSync(
    path,
    dockerfile.replace(/^FROM .*/, `FROM ${base}`).replace(run, 'COPY packages .'),
  );
}

test.runIf(docker)('finds and fixes both bugs in containers', { timeout }, async () => {
  const project = await copyProject(installed, 'containers');
  if (imagesForTests['base']) await buildWithoutRegistry(project, imagesForTests['base']);
  const images = Object.entries({ ...imagesForTests, db: process.env['DSP_TEST_POSTGRES_IMAGE'] })
    .flatMap(([name, image]) => (image ? [`${name}=${image}`] : []))
    .join(',');
  await follow(steps, project, {
    envOf: (line) => ({
      DSP_RUNTIME: 'docker',
      ...(images !== '' && { DSP_IMAGE: images }),
      ...(line.includes('dsp test') && shortSweep),
    }),
  });
  expect(lastPlan(project)).toMatchObject({ runtime: 'docker' });
  expect(await leftInDocker(docker!, project)).toEqual([]);
});
