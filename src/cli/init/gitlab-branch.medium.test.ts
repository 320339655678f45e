import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { clusterConfig, project } from './ci-project.fixture.ts';

const gitIn =
  (cwd: string) =>
  (...words: string[]): string =>
    execFileSync('git', words, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();

function commitAll(folder: string): void {
  const git = gitIn(folder);
  git('init', '--initial-branch=main');
  git('config', 'user.name', 'dsp');
  git('config', 'user.email', 'dsp@example.com');
  git('add', '--all');
  git('commit', '--message=all');
}

test.each(['.gitlab-ci.yml', 'ci/our pipeline.yml'])(
  "the branch for the schedule has only %s, which includes only dsp's jobs",
  async (file) => {
    const pipeline = 'ship: { script: ship, needs: [] }';
    const { init, read, folder } = project({
      'dsp.config.ts': clusterConfig,
      '.gitlab-ci.yml': pipeline,
    });
    const [, nightly, script] = await init('gitlab');
    commitAll(folder);
    const git = gitIn(folder);
    execFileSync('sh', [script!, '.', file], { cwd: folder, stdio: 'pipe' });
    expect(git('status', '--short')).toBe('');
    expect(git('ls-tree', '-r', '--name-only', 'dsp-nightly')).toBe(file);
    expect(git('log', '--format=%s', 'dsp-nightly')).toMatch(/^.* \[skip ci]$/);
    const [header, body] = parseAllDocuments(git('show', `dsp-nightly:${file}`)).map(
      (each): unknown => each.toJS(),
    );
    expect(header).toHaveProperty('spec.inputs.dsp-ref', { description: expect.any(String) });
    expect(body).toEqual({
      include: [{ project: '$CI_PROJECT_PATH', ref: '$[[ inputs.dsp-ref ]]', file: `/${nightly}` }],
      variables: { NIGHTLY_REF: '$[[ inputs.dsp-ref ]]', NIGHTLY_SEED: '$[[ inputs.dsp-seed ]]' },
    });
    const jobs = ['dsp-commit', '.dsp-nightly', 'dsp-nightly', 'dsp-merge'];
    expect(Object.keys(read(nightly!) as object)).toEqual(jobs);
  },
);

test.each(['.gitlab/dsp.yml', '.gitlab-ci.yml'])(
  'a nightly job in %s is not replaced until its removal is committed',
  async (file) => {
    const { init, folder } = project({
      'dsp.config.ts': clusterConfig,
      '.gitlab-ci.yml': 'ship: { script: ship }',
      [file]: 'dsp-nightly:\n  script: dsp',
    });
    commitAll(folder);
    rmSync(join(folder, file));
    await expect(init('gitlab')).rejects.toThrow('whose schedule would start your own jobs');
    commitAll(folder);
    const written = await init('gitlab');
    commitAll(folder);
    for (const each of written) rmSync(join(folder, each));
    expect(await init('gitlab')).toEqual(written);
  },
);
