import { existsSync, readdirSync, readFileSync, symlinkSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { projectFolder } from '../../compose/project/folder.fixture.ts';
import { noHostsFile, underHostsFile } from '../process/hosts-file.ts';
import { copyFiles } from './copy.ts';
import { nodeRoot } from './node-root.ts';

describe.runIf(isAvailable('namespaces', noHostsFile()))('in the root of a node', () => {
  async function run(script: string) {
    const top = projectFolder({ 'my app/file': 'mine', 'big/ids': 'mine', 'disk/ids': 'empty' });
    const at = (name: string): string => join(top, name);
    symlinkSync(at('big'), at('my app/data'));
    copyFiles(at('my app'), at('copy'));
    const binds = [
      ...['my app', 'new/app'].map((to) => ({ from: at('copy'), to: at(to) })),
      ...['my app/data', 'new/app/data'].map((to) => ({ from: at('disk'), to: at(to) })),
    ];
    const command = [...nodeRoot(at('node'), binds, at('my app')), 'sh', '-ec', script];
    const [file, ...args] = underHostsFile('/dev/null', command);
    return { at, stdout: (await execa(file!, args)).stdout };
  }

  test('a data folder that is a link is replaced, and no mount point is left', async () => {
    const { at } = await run('printf a > data/ids; printf b >> ../new/app/data/ids; : > file');
    const files = ['disk/ids', 'big/ids', 'my app/file'];
    expect(files.map((name) => readFileSync(at(name), 'utf8'))).toEqual(['ab', 'mine', 'mine']);
    expect(existsSync(at('new'))).toBe(false);
  });

  test("the host's files do not appear again in the temporary folder", async () => {
    expect((await run('ls -A ../node/root')).stdout).toBe('');
  });
});

test('a copy beyond the limit is refused, unless the large part is excluded', () => {
  const source = projectFolder({ small: '', 'results/large': '' });
  const target = projectFolder({});
  truncateSync(join(source, 'results/large'), 5e9);
  expect(() => copyFiles(source, target)).toThrow('exceeds the limit of 4 GB');
  copyFiles(source, target, [join(source, 'results')]);
  expect(readdirSync(target)).toEqual(['small']);
});
