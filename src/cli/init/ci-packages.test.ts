import { expect, test } from 'vitest';
import { configuredPackages } from './ci-packages.ts';

test('names the packages that a configuration imports, and none that a comment mentions', () => {
  const code = `
    import 'dotenv/config';
    import { a, type B } from '@scope/name/part';
    import { defineConfig } from 'dsp-harness';
    import fs from 'node:fs';
    import own from './own.ts';
    // import old from 'unused';
  `;
  expect(configuredPackages(code, '/nowhere')).toEqual(['dotenv', '@scope/name']);
});
