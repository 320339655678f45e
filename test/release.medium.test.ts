/** The version is in one place, and the workflow's shell publishes it, here with a mock `gh`. */
import { spawnSync } from 'node:child_process';
import { globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';

const root = join(import.meta.dirname, '..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const { version } = JSON.parse(read('package.json')) as { version: string };

interface Job {
  readonly steps: readonly { readonly name?: string; readonly run?: string }[];
}

const { jobs } = parse(read('.github/workflows/ci.yml')) as { jobs: Record<string, Job> };

/** Logs its arguments, and replies from the environment. */
const mockGh = `#!/bin/sh
echo "$*" >> "$CALLS"
[ "$2" != "$FAILING" ] || exit 1
case $2 in list) echo "$IS_DRAFT" ;; view) echo "$ASSETS" ;; esac
`;

/** Runs a step as GitHub does. `changes` are the calls of `gh` that write. */
function runStep(name: string, tag: string, replies: Readonly<Record<string, string>> = {}) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'dsp-release-'));
  const calls = join(folder.path, 'calls');
  writeFileSync(calls, '');
  writeFileSync(join(folder.path, 'gh'), mockGh, { mode: 0o755 });
  const steps = Object.values(jobs).flatMap((job) => job.steps);
  const script = steps.find((step) => step.name === name)!.run!;
  const PATH = [folder.path, dirname(process.execPath), process.env['PATH']].join(delimiter);
  const env = { PATH, GITHUB_REF_NAME: tag, CALLS: calls, ...replies };
  const { status, stdout } = spawnSync('bash', ['-e', '-c', script], {
    cwd: root,
    env,
    encoding: 'utf8',
  });
  const changes = readFileSync(calls, 'utf8').match(/^release (?!list|view).*/gm) ?? [];
  return { status, stdout, changes };
}

describe('the version', () => {
  test('is the same in the lock file, and has an entry in the changelog', () => {
    const lock: unknown = JSON.parse(read('package-lock.json'));
    expect(lock).toMatchObject({ version, packages: { '': { version } } });
    expect(read('CHANGELOG.md')).toContain(`\n## ${version}\n`);
  });

  test('is in no name of the packed file that a script or document has', () => {
    const folders = '{bench,bin,docs,examples,scripts,src,test/e2e,test/support}';
    const patterns = [
      '*.md',
      '.ci/*',
      '.github/**/*.yml',
      `${folders}/**/*.{md,ts,mts,js,json,sh,yml,yaml}`,
    ];
    const exclude = ['**/node_modules', '**/results', 'src/**/*.test.ts'];
    const files = globSync(patterns, { cwd: root, exclude });
    expect(files).toEqual(expect.arrayContaining(['.ci/run', 'docs/start/install.md']));
    expect(files.filter((file) => /dsp-harness-\d/.test(read(file)))).toEqual([]);
  });

  test('must be that of the tag', () => {
    const step = 'Compare the tag with the version';
    expect(runStep(step, `v${version}`).status).toBe(0);
    expect(runStep(step, `v${version}-rc.1`)).toMatchObject({
      status: 1,
      stdout: expect.stringContaining(`package.json has the version ${version}`) as string,
    });
  });
});

describe('publishing', () => {
  const tag = 'v2.3.4';
  const file = 'dsp-harness-2.3.4.tgz';
  const publish = (replies: Readonly<Record<string, string>>, name = tag) =>
    runStep('Publish the release', name, replies);

  test('creates a release with the packed file', () => {
    const { status, changes } = publish({});
    expect(status).toBe(0);
    expect(changes).toEqual([
      expect.stringContaining(`create ${tag} ${file} --verify-tag --prerelease=false`),
    ]);
  });

  test('marks a release candidate', () => {
    expect(publish({}, `${tag}-rc.1`).changes).toEqual([
      expect.stringContaining('--prerelease=true'),
    ]);
  });

  test('completes a draft, unless the upload fails', () => {
    const upload = `release upload ${tag} ${file} --clobber`;
    expect(publish({ IS_DRAFT: 'true' }).changes).toEqual([
      upload,
      `release edit ${tag} --draft=false`,
    ]);
    expect(publish({ IS_DRAFT: 'true', FAILING: 'upload' })).toMatchObject({
      status: 1,
      changes: [upload],
    });
  });

  test('adds the file to a published release, but never replaces it', () => {
    expect(publish({ IS_DRAFT: 'false' }).changes).toEqual([`release upload ${tag} ${file}`]);
    expect(publish({ IS_DRAFT: 'false', ASSETS: file })).toMatchObject({ status: 0, changes: [] });
  });

  test.each(['list', 'view'])('changes nothing if gh release %s fails', (command) => {
    expect(publish({ IS_DRAFT: 'false', FAILING: command })).toMatchObject({
      status: 1,
      changes: [],
    });
  });
});
