/** Damaged files of a Compose project: each is read, or gets one sentence. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseDockerfile } from '../../src/compose/project/dockerfile.ts';
import { projectFolder } from '../../src/compose/project/folder.fixture.ts';
import { interpolate } from '../../src/compose/project/interpolate.ts';
import { shellWords } from '../../src/core/text/shell-words.ts';
import { rolesFromCompose } from '../../src/compose/roles/compose-roles.ts';
import { damage, damaged, type Damage } from './damage.ts';
import { fuzz, told } from './fuzzing.ts';

const dockerfile =
  'FROM a AS tools\nARG A=1\nENV B="$A" C=\\$\nEXPOSE 80\nCMD ["b"]\nADD ["*", "/a/"]\nFROM tools\nCOPY --from=0 /a/ap* b\n';

test.each([
  ['variables', 'compose.yaml'],
  ['variables', 'first.vars'],
  ['forms', 'compose.yaml'],
  ['overrides', 'compose.yaml'],
  ['overrides', 'compose.override.yaml'],
])('%s/%s', async (project, file) => {
  const folder = projectFolder({
    Dockerfile: dockerfile,
    'app/Other': dockerfile,
    'common/app/Dockerfile': `${dockerfile}FROM tools AS dev\n`,
  });
  cpSync(new URL(`../fixtures/compose/${project}`, import.meta.url), folder, { recursive: true });
  const read = () => rolesFromCompose('compose.yaml', {}, folder);
  expect(read().roles).toHaveProperty('api');
  const whole = readFileSync(join(folder, file), 'utf8');
  await fuzz(200, [damage], async (done: Damage) => {
    const text = damaged(whole, done);
    writeFileSync(join(folder, file), text);
    await told(read, text);
  });
});

test('a damaged Dockerfile is always read', async () => {
  await fuzz(500, [damage], (done: Damage) => {
    expect(parseDockerfile(damaged(dockerfile, done)).workingFolder).toMatch(/^\//);
  });
});

const awkward = fc.string({ unit: fc.constantFrom(...'${}:-?+ \'"\\\nAb'.split('')) });

test('escaping undoes interpolation, and quoting undoes the split into words', async () => {
  await fuzz(1000, [fc.array(awkward)], (words: string[]) => {
    const text = words.join('');
    expect(interpolate(text.replaceAll('$', '$$$$'), { get: () => 'x' })).toBe(text);
    const quoted = words.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`);
    expect(shellWords(quoted.join(' '))).toEqual(words);
  });
});
