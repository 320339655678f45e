/** The gallery of services: what its folders promise, and how its runs are judged. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { settings } from '../examples/services/shared/settings.ts';
import {
  commands,
  galleryFolder,
  readGallery,
  tally,
  verdictOf,
} from '../scripts/examples/gallery.ts';
import { selection } from '../scripts/examples/selection.ts';
import { serviceSettings } from '../src/cli/init/service-settings.ts';

const gallery = readGallery();

test('the gallery runs with the settings that dsp init writes', () => {
  expect(settings).toEqual(serviceSettings);
});

describe.each(gallery)('$name', ({ name, folder, build }) => {
  const read = (file: string, base = folder): string => readFileSync(new URL(file, base), 'utf8');

  test('has a workload of at most 25 lines, and no settings of its own', () => {
    const config = read('dsp.config.ts');
    const [workload] = /defineWorkload\(\{$.*?^\}\);$/ms.exec(config)!;
    expect(workload.split('\n').length).toBeLessThanOrEqual(25);
    const [, fields] = /defineConfig\(\{$(.*?)^\}\);$/ms.exec(config)!;
    const keys = [...fields!.matchAll(/^ {2}([.\w]+)/gm)].map(([, key]) => key);
    expect(keys).toEqual(['...settings', 'systems', 'workloads', 'system', 'workload']);
  });

  test('is listed, and its README has the commands that are run', () => {
    expect(read('README.md', galleryFolder)).toContain(`](${name})`);
    const shown = [...read('README.md').matchAll(/^(npx dsp test.*?) +# exit status (\d)/gm)].map(
      ([, command, status]) => `${command}: ${status}`,
    );
    expect(shown).toEqual(expect.arrayContaining([`${commands.bug}: 1`, `${commands.fix}: 0`]));
    if (build === undefined) return;
    expect(read('README.md')).toContain(`\n${build}\n`);
    expect(read('Dockerfile')).toContain(`\nRUN ${build}\n`);
  });
});

test('a service needs the programs of the images in its Compose file, and its toolchain', () => {
  const needs = Object.fromEntries(gallery.map(({ name, needs }) => [name, needs]));
  expect(needs).toMatchObject({
    'lost-update': ['initdb'],
    'no-idempotency-key': [],
    'on-call': ['initdb', 'go'],
  });
});

const times = (count: number, seen: string): string[] => Array<string>(count).fill(seen);

test.each([
  ['a bug that one run of ten misses', [...times(9, 'invalid'), 'valid'], ['valid'], true],
  ['a bug that two runs of ten miss', [...times(8, 'invalid'), 'valid', 'valid'], ['valid'], false],
  ['a bug that the only run misses', ['unknown'], ['valid'], false],
  ['a run without a verdict', [...times(9, 'invalid'), 'harness'], ['valid'], false],
  ['a fix that is once unknown', ['invalid'], [...times(19, 'valid'), 'unknown'], false],
])('whether a service passes: %s', (_, bug, fix, passes) => {
  expect(tally({ bug, fix }).passes).toBe(passes);
});

test('only a violation of safety counts as the planted bug', () => {
  const passes = (output: string): boolean =>
    tally({ bug: [verdictOf('invalid', output)], fix: ['valid'] }).passes;
  expect(passes('invalid (safety): deposit 17 took effect twice')).toBe(true);
  expect(passes('invalid (liveness): node api-1 exited unexpectedly')).toBe(false);
});

describe('the command line', () => {
  const select = (line: string) => {
    const { services, ...rest } = selection(line.split(' '), ['kafka'], gallery);
    return { ...rest, services: services.map(({ name }) => name) };
  };

  test('selects examples, the gallery, one of its services, or the fast ones', () => {
    expect(select('kafka')).toMatchObject({ names: ['kafka'], services: [] });
    expect(select('services').services).toHaveLength(gallery.length);
    expect(select('write-skew')).toMatchObject({ names: [], services: ['write-skew'] });
    expect(select('--fast')).toMatchObject({ names: ['kafka'], services: [] });
  });

  test('repeats a fix as often as its bug, unless told otherwise', () => {
    expect(select('services --runs 3').runs).toEqual({ bug: 3, fix: 3 });
    expect(select('services --runs 10 --fix-runs 5').runs).toEqual({ bug: 10, fix: 5 });
  });

  test.each([
    ['services --runs 0', '--runs must be a number'],
    ['services --jobs many', '--jobs must be a number'],
    ['kafka --runs 2', '--runs applies to the gallery only'],
  ])('refuses %s', (line, message) => {
    expect(() => select(line)).toThrow(message);
  });
});
