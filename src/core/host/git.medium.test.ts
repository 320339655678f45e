import { execFileSync } from 'node:child_process';
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hasProgram } from '../../../test/support/needs.ts';
import { ignoredAmong, repositoryOf } from './git.ts';
import { scratchFolder } from './scratch-folder.ts';

test.runIf(hasProgram('git', 'git')).for(['accepted', 'refused'])(
  'the rules of a repository that is %s by git apply in its subfolders',
  (state) => {
    using scratch = scratchFolder();
    const top = realpathSync(scratch.path);
    if (state === 'accepted') execFileSync('git', ['init', '--quiet'], { cwd: top });
    for (const name of ['.git/info', 'kv', 'out']) mkdirSync(join(top, name), { recursive: true });
    writeFileSync(join(top, '.gitignore'), 'out/\n*.key\n');
    writeFileSync(join(top, '.git/info/exclude'), 'mine\n');
    expect(repositoryOf(join(top, 'kv'))).toBe(top);
    expect(repositoryOf(join(top, 'out'))).toBe(join(top, 'out'));
    const paths = ['kv/a.key', 'kv/mine', 'kv/up.sh'].map((path) => join(top, path));
    expect([...ignoredAmong(top, paths)]).toEqual(paths.slice(0, 2));
  },
);
