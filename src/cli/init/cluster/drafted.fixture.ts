/** Runs `dsp init` on a folder with the given files, which is removed when the test ends. */
import { readFileSync, rmSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import { folderWith, fullHost } from '../folder.fixture.ts';
import { init } from '../init.ts';
import type { InitOptions } from '../survey.ts';

const dspPackage = new URL('../../../../', import.meta.url);

export function drafted(
  files: Readonly<Record<string, string>>,
  options: InitOptions = {},
): { readonly text: string; readonly rows: string } {
  const { folder, holder } = folderWith(files);
  onTestFinished(() => rmSync(holder, { recursive: true }));
  const { written, rows } = init(folder, undefined, [], dspPackage, { host: fullHost, ...options });
  return {
    text: readFileSync(written[0]!, 'utf8'),
    rows: rows.map((row) => row.join(' | ')).join('\n'),
  };
}

/** Three lines, with `#` replaced by 1, 2 and 3. */
export const thrice = (line: string): string =>
  ['1', '2', '3'].map((id) => `${line.replaceAll('#', id)}\n`).join('');

/** A service with `#` in it stands for three. */
export const compose = (...services: string[]): string =>
  `services:\n${services.map((each) => (each.includes('#') ? thrice(`  ${each}`) : `  ${each}\n`)).join('')}`;
