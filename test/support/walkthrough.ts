/** Follows the code blocks of a page as its reader would. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { fromCache } from './npm.ts';

export interface Block {
  /** The heading above the block. */
  readonly section: string;
  readonly language: string;
  readonly lines: readonly string[];
}

export const blocksOf = (page: string): readonly Block[] =>
  readFileSync(new URL(`../../${page}`, import.meta.url), 'utf8')
    .split(/^## /m)
    .flatMap((section) =>
      Array.from(section.matchAll(/^```(\w*)\n([^]*?)\n```/gm), ([, language, text]) => ({
        section: section.split('\n', 1)[0]!,
        language: language!,
        lines: text!.split('\n'),
      })),
    );

/** As in a login shell: nothing of this checkout, of npm's run, or of the tests' settings. */
const loginEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_|DSP_|VITEST|NODE_ENV)/.test(name)),
  ),
  ...fromCache,
  NO_COLOR: '1',
  PATH: process.env['PATH']!.split(':')
    .filter((folder) => !folder.includes('node_modules'))
    .join(':'),
};

/** Returns the output. The command must succeed, unless its comment names an exit status. */
export async function runLine(
  line: string,
  cwd: string,
  env: NodeJS.ProcessEnv = {},
): Promise<string> {
  const { exitCode, all } = await execa('bash', ['-c', line], {
    cwd,
    env: { ...loginEnv, ...env },
    extendEnv: false,
    all: true,
    reject: false,
    stdin: 'ignore',
  });
  assert.equal(exitCode, Number(/# exit status (\d)/.exec(line)?.[1] ?? 0), `${line}\n${all}`);
  return all;
}

/** Applies a single hunk, whose first line is `--- FILE`. */
export function applyDiff([header, ...hunk]: readonly string[], folder: string): void {
  const without = (sign: string): string =>
    hunk.flatMap((line) => (line.startsWith(sign) ? [] : [line.slice(1)])).join('\n');
  const path = join(folder, header!.replace('--- ', ''));
  const source = readFileSync(path, 'utf8');
  assert.ok(source.includes(without('+')), `${path} does not contain:\n${without('+')}`);
  writeFileSync(
    path,
    source.replace(without('+'), () => without('-')),
  );
}
