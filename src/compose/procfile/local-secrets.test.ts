import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import { redactionScope, redactor } from '../../redaction/current.ts';
import { fillingLines, secretVariables } from './local-secrets.ts';

afterEach(() => void vi.unstubAllEnvs());

test('a secret is read from its source, or else from the shell, and is then hidden', () => {
  using _ = redactionScope();
  using folder = scratchFolder();
  writeFileSync(join(folder.path, 'vars'), 'A="made-up 1"\n');
  vi.stubEnv('DSP_TEST_SHELL', 'made-up 2');
  const secrets = {
    ONE: { file: 'vars', variable: 'A' },
    TWO: { variable: 'DSP_TEST_SHELL' },
    WHOLE: { file: 'vars' },
    DSP_TEST_SHELL: { file: 'missing' },
  };
  expect(secretVariables(secrets, folder.path)).toEqual({
    ONE: 'made-up 1',
    TWO: 'made-up 2',
    WHOLE: 'A="made-up 1"',
    DSP_TEST_SHELL: 'made-up 2',
  });
  expect(redactor().knownValues('made-up 1')).toBe('[secret-1]');
  expect(() => secretVariables({ NONE: { file: 'vars', variable: 'B' } }, folder.path)).toThrow(
    'the secret NONE has no value',
  );
});

test('slots are filled byte for byte, and one without a variable stops the command', () => {
  using folder = scratchFolder();
  const path = join(folder.path, 'settings');
  const files = { settings: 'settings' };
  writeFileSync(path, '{{other}}');
  expect(fillingLines(files, folder.path)).toBe('');
  const filled = (text: string) => {
    writeFileSync(path, text);
    const env = { PATH: process.env['PATH'], A: '$x "&\\n*\né' };
    const { status } = spawnSync('sh', ['-c', fillingLines(files, folder.path)], { env });
    return [status, readFileSync(path, 'utf8')];
  };
  expect(filled('{"a":{{dsp:A}}} {{dsp:A}}\n\n')).toEqual([
    0,
    '{"a":$x "&\\n*\né} $x "&\\n*\né\n\n',
  ]);
  expect(filled('{{dsp:B}}')).toEqual([1, '{{dsp:B}}']);
});
