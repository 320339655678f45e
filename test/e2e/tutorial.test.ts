/** docs/start/tutorial.md, followed block by block in an empty folder, with the packed package. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { hasDatabases } from '../support/database-project.ts';
import { fromCache, packInto, pinVersions } from '../support/npm.ts';

const root = join(import.meta.dirname, '../..');
const page = readFileSync(join(root, 'docs/start/tutorial.md'), 'utf8');

/** As in a login shell: nothing of this checkout, of npm's run, or of the tests' settings. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_|DSP_|VITEST|NODE_ENV)/.test(name)),
  ),
  ...fromCache,
  PATH: process.env['PATH']!.split(':')
    .filter((folder) => !folder.includes('node_modules'))
    .join(':'),
};

async function run(line: string, cwd: string): Promise<string> {
  const expected = Number(/# exit status (\d)/.exec(line)?.[1] ?? 0);
  const options = {
    cwd,
    env,
    extendEnv: false,
    all: true,
    reject: false,
    stdin: 'ignore',
  } as const;
  const { exitCode, all } = await execa('bash', ['-c', line], options);
  expect(exitCode, `${line}\n${all}`).toBe(expected);
  return all;
}

function applyDiff(diff: string, path: string): void {
  const side = (sign: string): string =>
    diff
      .split('\n')
      .flatMap((line) => (line.startsWith(sign) ? [line.slice(1)] : []))
      .join('\n');
  const source = readFileSync(path, 'utf8');
  expect(source).toContain(side('-'));
  writeFileSync(path, source.replace(side('-'), side('+')));
}

test.runIf(hasDatabases())(
  'the tutorial finds the double charge, pins it, and passes after its fix',
  { timeout: 900_000 },
  async () => {
    using project = mkdtempDisposableSync(join(tmpdir(), 'dsp-tutorial-'));
    await packInto(project.path);
    pinVersions(project.path);
    for (const [, language, text = ''] of page.matchAll(/^```(\w*)\n([^]*?)^```/gm)) {
      if (language === 'ts') writeFileSync(join(project.path, 'dsp.config.mts'), text);
      if (language === 'diff') applyDiff(text, join(project.path, 'server.mjs'));
      for (const line of language === 'sh' ? text.trim().split('\n') : []) {
        const output = await run(line, project.path);
        if (line.endsWith('# exit status 1')) expect(output).toMatch(/pay \d+ took effect twice/);
      }
    }
    const verdict = readFileSync(join(project.path, 'results/latest/verdict.json'), 'utf8');
    expect(JSON.parse(verdict)).toMatchObject({ verdict: 'valid' });
  },
);
