import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { projectFolder } from './folder.fixture.ts';
import type { ComposeOptions } from './project.ts';
import { composeCommand, readByCompose, readByDsp } from './reference.fixture.ts';

const hasCompose = isAvailable('compose', composeCommand ? undefined : 'it is not installed');
const { PATH, HOME } = process.env;
const environment = { PATH, HOME, FROM_SHELL: 'shell', BOTH: 'shell' };

describe.runIf(hasCompose)('docker compose config', () => {
  test.each<[string, ComposeOptions]>([
    ['variables', { files: 'compose.yaml' }],
    ['forms', { files: 'compose.yaml' }],
    ['forms', { files: 'compose.yaml', profiles: ['debug'] }],
    ['overrides', { files: 'compose.yaml' }],
    ['overrides', { files: ['compose.yaml', 'common/production.yaml'] }],
  ])('prints what dsp reads: %s, %j', (name, options) => {
    const folder = fileURLToPath(
      new URL(`../../../test/fixtures/compose/${name}`, import.meta.url),
    );
    expect(readByDsp(options, folder, environment)).toEqual(
      readByCompose(options, folder, environment),
    );
  });

  test.each([
    '{ image: "${UNSET:?}" }',
    '{ image: "${A/b/c}" }',
    '{ image: "${A" }',
    '{ image: a, ports: [http] }',
    '{ image: a, ports: [70000] }',
    '{ image: a, command: "a \'b" }',
    '{ image: a, env_file: absent }',
    '{ image: a, depends_on: [other] }',
    '{ image: a, depends_on: [api] }',
    '{ extends: api }',
    '{ command: a }',
  ])('rejects what dsp rejects: %s', (service) => {
    const folder = projectFolder({ 'compose.yaml': `services:\n  api: ${service}\n` });
    const options = { files: 'compose.yaml' };
    expect(() => readByCompose(options, folder, environment)).toThrow(/\w/);
    expect(() => readByDsp(options, folder, environment)).toThrow(/^compose\.yaml: .*api/);
  });
});
