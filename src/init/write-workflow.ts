/** Writes a CI job that runs dsp and keeps its report and JUnit file; never overwrites a file. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { configFileNames } from '../config/load.ts';
import { environmentError, messageOf } from '../core/errors.ts';
import type { Row } from './next-steps.ts';
import { readProjectFile } from './project-files.ts';
import { alreadyExists } from './write-config.ts';

export type CiService = 'github' | 'gitlab';

const gitlabFile = '.gitlab-ci.yml';

/** Throws a usage error if the file exists. An existing GitLab pipeline gets a file to include. */
export function newWorkflowFile(folder: string, service: CiService): string {
  const pipeline = readProjectFile(join(folder, gitlabFile));
  const lacksJob = pipeline !== undefined && !/^dsp:/m.test(pipeline);
  const forGitlab = lacksJob ? '.gitlab/dsp.yml' : gitlabFile;
  const file = service === 'github' ? '.github/workflows/dsp.yml' : forGitlab;
  if (existsSync(join(folder, file)))
    throw alreadyExists(join(folder, file), 'it has a job for dsp');
  return file;
}

/** Returns the next steps. `file` is relative to `folder`. */
export function writeWorkflow(folder: string, service: CiService, file: string): readonly Row[] {
  const path = join(folder, file);
  const install = existsSync(join(folder, 'package-lock.json')) ? 'npm ci' : 'npm install';
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, workflows[service](install, testCommand(folder)), { flag: 'wx' });
  } catch (cause) {
    throw environmentError(`${path} cannot be written: ${messageOf(cause)}`, undefined, cause);
  }
  const isIncluded = service === 'gitlab' && file !== gitlabFile;
  return [
    ...(isIncluded ? [['next', `add "include: ${file}"`, `to ${gitlabFile}`]] : []),
    ['next', `edit ${file}`, 'build or install your server there'],
    ['next', 'check package.json', 'CI needs dsp as a git URL or a file of the repository'],
  ];
}

/** The configuration of a service names its own nemeses, and a flag would replace them. */
function testCommand(folder: string): string {
  const config = configFileNames
    .map((name) => readProjectFile(join(folder, name)) ?? '')
    .join('\n');
  const hasOwn = /^\s*actions:/m.test(config) && /^\s*nemesis:/m.test(config);
  const nemeses = hasOwn ? '' : ' --nemesis partition,kill,pause';
  // With --no, npx never fetches another package of that name.
  return `npx --no -- dsp test${nemeses} --time-limit 60 --out results`;
}

/** A run's folder is `results/<kind of run>/<time and seed>`. */
const runs = 'results/*-*/*';

const workflows: Readonly<Record<CiService, (install: string, test: string) => string>> = {
  github: (install, test) => `name: dsp
on: [push, pull_request]
permissions:
  contents: read
jobs:
  dsp:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - name: Allow the namespaces that servers need
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: ${install}
      # Build or install your server here.
      - run: ${test}
      - if: always()
        run: cat results/latest/summary.md >> "$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: dsp
          path: ${runs}
`,
  gitlab: (
    install,
    test,
  ) => `# The runner must allow user namespaces; npx dsp doctor says whether it does.
dsp:
  image: node:24
  timeout: 20m
  script:
    - ${install}
    # Build or install your server here.
    - ${test}
  artifacts:
    when: always
    paths:
      - results/
    reports:
      junit: ${runs}/junit.xml
`,
};
