import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { configFileNames } from './load.ts';
import { lookAlikesIn } from './look-alikes.ts';

function lookAlikesAmong(...names: readonly string[]): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-look-alikes-'));
  try {
    for (const name of names) writeFileSync(join(folder, name), '');
    mkdirSync(join(folder, 'dsp-config'));
    return lookAlikesIn(folder, configFileNames);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test.each([
  'dsp.config.json',
  'dsp.config.cjs',
  'dsp.config.yaml',
  'DSP.config.ts',
  'dsp.conf.ts',
  'dsp.cofig.ts',
  'dsp-config.ts',
  '.dsp.config.mjs',
  'dspconfig',
])('%s looks like a configuration', (name) => {
  expect(lookAlikesAmong(name)).toEqual([name]);
});

test('valid names, files of other tools, declarations and copies are not look-alikes', () => {
  const others = ['app.config.js', 'dsp.ts', 'dsp.const.ts', 'dsp.config.prod.ts'];
  const copies = ['dsp.config.d.ts', 'dsp.config.ts~', 'dsp.config.ts.bak', '.dsp.config.ts.swp'];
  expect(lookAlikesAmong(...configFileNames, ...others, ...copies)).toEqual([]);
  expect(lookAlikesIn('/nowhere', configFileNames)).toEqual([]);
});
