/** The manifests of the real applications, and the logic of `npm run applications`. */
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { expectationsOf, mismatchOf } from '../scripts/applications/expectation.ts';
import { checkout, install } from '../scripts/applications/install.ts';
import {
  applicationsFolder,
  parseManifest,
  readApplications,
  type Application,
  type Case,
} from '../scripts/applications/manifest.ts';
import { defectsTable, passesTable } from '../scripts/applications/tables.ts';

const pass: Case = {
  version: '1.0.0',
  arguments: 'explore',
  exitStatus: 0,
  requests: 'two edits',
  outcome: 'Text.',
};
const defect: Case = { ...pass, exitStatus: 1, finding: 'an update was lost' };
const published: Case = { ...defect, report: 'https://example.org/1', fixedVersion: '1.0.1' };
const manifest = { title: 'Wiki', needs: [], install: ['true'], cases: [published] };

describe('manifests', () => {
  test('every folder has a manifest and a configuration, and installs the version of its case', () => {
    const applications = readApplications();
    const folders = fs.readdirSync(applicationsFolder).filter((name) => name !== 'README.md');
    expect(applications.map(({ name }) => name)).toEqual(folders.toSorted());
    for (const { folder, install: commands } of applications) {
      expect(fs.readdirSync(folder)).toContain('dsp.config.ts');
      const scripts = fs
        .globSync('*.sh', { cwd: folder })
        .map((name) => fs.readFileSync(join(folder, name), 'utf8'));
      expect([...commands, ...scripts].join()).toMatch(/\$\{?VERSION/);
    }
  });

  test.each([
    [{ ...defect, version: '^1.0.0' }, /exact version/],
    [{ ...defect, fixedVersion: '1.0/../..' }, /exact version/],
    [{ ...defect, fixed: '1.0.1' }, /"fixed"/],
    [{ ...pass, exitStatus: 1 }, /needs a finding/],
    [{ ...pass, fixedVersion: '1.0.1' }, /needs a finding/],
  ])('rejects an invalid case (%#)', (testCase, message) => {
    const json = JSON.stringify({ ...manifest, cases: [testCase] });
    expect(() => parseManifest(json, 'wiki')).toThrow(message);
  });
});

test.each([
  ['1.0.0', 1, 'invalid: an update was lost', undefined],
  ['1.0.0', 1, 'invalid: an update…\n  was lost', undefined],
  ['1.0.0', 1, 'invalid: a node crashed', '"an update was lost" was not found'],
  ['1.0.0', 0, 'warning: an update was lost', 'exit status 0, expected 1'],
  ['1.0.1', 0, 'valid', undefined],
  ['1.0.1', 0, 'warning: an update was lost', 'the fixed release shows "an update was lost"'],
  ['1.0.1', 2, 'unknown', 'exit status 2, expected 0'],
  ['1.0.1', undefined, '', 'exit status none, expected 0'],
])('judges release %s with exit status %s and output %j', (version, status, output, mismatch) => {
  const expectation = expectationsOf(published).find((each) => each.version === version)!;
  expect(mismatchOf(expectation, status, output)).toBe(mismatch);
});

test('the tables put published bugs first, mark warnings, and list passes separately', () => {
  const cases = [pass, { ...defect, exitStatus: 0 }, published];
  const applications = [{ ...manifest, name: 'wiki', folder: '', cases }];
  expect(defectsTable(applications).map((row) => row.slice(2))).toEqual([
    ['outcome', 'upstream report'],
    ['Text.', '[report](https://example.org/1), fixed in 1.0.1'],
    ['**Warning:** Text.', 'none known'],
  ]);
  expect(passesTable(applications).map((row) => row[2])).toEqual(['outcome', 'Text.']);
});

describe('installs', () => {
  function setUp(...commands: string[]): { application: Application; cache: string } {
    const cache = fs.mkdtempSync(join(tmpdir(), 'applications-'));
    onTestFinished(() => fs.rmSync(cache, { recursive: true }));
    const folder = join(cache, 'source');
    fs.mkdirSync(folder);
    return { application: { ...manifest, name: 'wiki', folder, install: commands }, cache };
  }

  test('are reused with a new configuration, and repeated for new pins or another release', async () => {
    const { application, cache } = setUp('echo $VERSION $(cat pins.txt) >> ../log');
    fs.writeFileSync(join(application.folder, 'pins.txt'), 'a');
    await install(application, '1.0', cache);
    fs.writeFileSync(join(application.folder, 'dsp.config.ts'), 'edited');
    const folder = await install(application, '1.0', cache);
    expect(fs.readFileSync(join(folder, 'dsp.config.ts'), 'utf8')).toBe('edited');
    expect(fs.readlinkSync(join(folder, 'node_modules/dsp-harness'))).toBe(checkout);

    await install(application, '2.0', cache);
    fs.writeFileSync(join(application.folder, 'pins.txt'), 'b');
    await install(application, '1.0', cache);
    expect(fs.readFileSync(join(cache, 'log'), 'utf8')).toBe('1.0 a\n2.0 a\n1.0 b\n');
  });

  test('start from an empty folder after a failure', async () => {
    const { application, cache } = setUp('mkdir partial', 'test -f ../online', 'touch complete');
    await expect(install(application, '1.0', cache)).rejects.toThrow('exit code 1');
    fs.writeFileSync(join(cache, 'online'), '');
    expect(fs.readdirSync(await install(application, '1.0', cache))).toContain('complete');
  });
});
