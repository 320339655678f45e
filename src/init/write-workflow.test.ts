import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { folderWith } from './folder.fixture.ts';
import { initWithCi } from './init.ts';
import type { CiService } from './write-workflow.ts';

function project(files: Readonly<Record<string, string>>) {
  const { folder, holder } = folderWith(files);
  onTestFinished(() => rmSync(holder, { recursive: true }));
  const dsp = new URL('../../', import.meta.url);
  return {
    folder,
    read: (file: string): unknown => parse(readFileSync(join(folder, file), 'utf8')),
    init: (service: CiService): string[] =>
      initWithCi(service, folder, undefined, [], dsp).written.map((path) => relative(folder, path)),
  };
}

test('a new project gets a configuration, and a workflow that uploads failed runs too', () => {
  const { init, read } = project({});
  expect(init('github')).toEqual(['dsp.config.mts', '.github/workflows/dsp.yml']);
  const upload = expect.objectContaining({ if: 'always()', uses: 'actions/upload-artifact@v4' });
  expect(read('.github/workflows/dsp.yml')).toMatchObject({
    jobs: { dsp: { steps: expect.arrayContaining([{ run: 'npm install' }, upload]) } },
  });
});

test('an existing configuration and pipeline are kept', () => {
  const files = { 'dsp.config.ts': '', '.gitlab-ci.yml': 'ours: 1', 'package-lock.json': '{}' };
  const { init, read } = project(files);
  expect(init('gitlab')).toEqual(['.gitlab/dsp.yml']);
  expect(read('.gitlab-ci.yml')).toEqual({ ours: 1 });
  expect(read('.gitlab/dsp.yml')).toMatchObject({
    dsp: { script: ['npm ci', expect.stringContaining('dsp test')], artifacts: { when: 'always' } },
  });
});

test('the job of a service leaves the nemeses to its configuration', () => {
  for (const files of [{}, { 'server.js': '' }]) {
    const { init, read } = project(files);
    init('gitlab');
    expect(JSON.stringify(read('.gitlab-ci.yml')).includes('--nemesis')).toBe(
      !('server.js' in files),
    );
  }
});

test('nothing is written where the workflow exists', () => {
  const { init, folder } = project({});
  rmSync(join(folder, init('github')[0]!));
  expect(() => init('github')).toThrow(/dsp.yml already exists/);
  expect(readdirSync(folder)).toEqual(['.github']);
});
