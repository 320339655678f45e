import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { configFileNames } from '../../config/load.ts';
import { folderWith, fullHost } from './folder.fixture.ts';
import { serviceSettings } from './service-settings.ts';
import { surveyProject } from './survey.ts';
import { printLiteral } from './typescript.ts';
import { secretMark, writeConfig } from './write-config.ts';

const holders: string[] = [];
afterEach(() => {
  for (const holder of holders.splice(0)) rmSync(holder, { recursive: true });
});

function folderOf(files: Readonly<Record<string, string>>, name?: string): string {
  const { folder, holder } = folderWith(files, name);
  holders.push(holder);
  return folder;
}

const written = (files: Readonly<Record<string, string>>, name?: string) => {
  const folder = folderOf(files, name);
  const surveyed = surveyProject(folder, ['etcd'], { host: fullHost });
  const path = writeConfig(folder, surveyed)[0]!;
  return { file: basename(path), text: readFileSync(path, 'utf8'), survey: surveyed };
};

describe('the generated configuration', () => {
  test('has the detected values with their sources', () => {
    const { text } = written({
      'package.json': '{"name":"@acme/kv","scripts":{"start":"node kv.js"}}',
      Dockerfile: 'EXPOSE 80 81\nVOLUME /var/kv',
    });
    expect(text).toContain("// From package.json (start)\n      command: ['node', 'kv.js'],");
    expect(text).toContain('privateFiles: true,');
    expect(text).toContain('// From Dockerfile (EXPOSE)\n      ports: { client: 80 },');
    expect(text).toContain("dataFolder: '/var/kv',");
    expect(text).toContain("systems: { 'kv': server }");
  });

  test('a service gets the port of its program, example actions, and the usual faults', () => {
    const { text } = written({ 'server.js': 'app.listen(3000)' });
    expect(text).toContain('// From server.js\n      ports: { client: 3000 },');
    expect(text).toMatch(/only examples[^]*actions: \{[^]*once: \{[^]*invariants: \{/);
    expect(text).toContain(`nemesis: ${printLiteral(serviceSettings.nemesis)},`);
    expect(text).not.toContain('offers');
    expect(text).not.toMatch(/^ *count: 2/m);
  });

  test('a service with the driver of a database gets that as a role, and two instances', () => {
    const dependencies = { pg: '8', ioredis: '5', mongodb: '6' };
    const { text } = written({ 'server.js': '', 'package.json': JSON.stringify({ dependencies }) });
    expect(text).toMatch(/db: postgres\(\),[^]*cache: redis\(\),[^]*count: 2,/);
    expect(text).toContain("DATABASE_URL: 'postgres://postgres@db/postgres'");
    expect(text).toContain('FILL IN: a role for MongoDB');
  });

  test.each([
    ['app.listen(process.env.PORT ?? 3000)', '.env (PORT)', 4000],
    ['app.listen(3000)', 'server.js', 3000],
    ['const port = 3000;', 'server.js', 3000],
  ])('beside a .env, the port of %s is from %s', (code, from, port) => {
    const { text } = written({ 'server.js': code, '.env': 'SECRET=hunter2\nPORT=4000\n' });
    expect(text).toContain(`{ PORT: '${port}' },`);
    expect(text).toContain(`// From ${from}\n      ports: { client: ${port} },`);
    expect(text).not.toContain('hunter2');
  });

  test('runs in containers only where there is an image and no command', () => {
    const { text } = written({ Dockerfile: 'FROM scratch' });
    expect(text).not.toContain('command: [');
    expect(text).toContain("runtime: 'docker',");
  });

  test('escapes every detected string', () => {
    const name = "k'); process.exit(1); //\n v";
    const { text } = written({
      'package.json': JSON.stringify({ name, main: "a'b\n.js" }),
      "a'b\n.js": '',
    });
    expect(text).toContain("system: 'k-process-exit-1-v'");
    expect(text).toContain(String.raw`command: ['node', 'a\'b\n.js'],`);
  });

  test.each([
    ['{"type":"module"}', 'dsp.config.ts'],
    ['{"type":"commonjs"}', 'dsp.config.mts'],
    ['{}', 'dsp.config.mts'],
  ])('stands in a file that is a module beside a package of %s: %s', (manifest, file) => {
    expect(written({ 'package.json': manifest })).toMatchObject({ file });
  });

  test.each([
    ['etcd', 'my-etcd'],
    ['___', 'my-server'],
    ['Some_KV.2', 'some-kv-2'],
  ])('a folder %s makes a system %s', (folder, name) => {
    expect(written({}, folder).survey.name).toBe(name);
  });
});

describe('a draft goes through the redactor', () => {
  const draftFor = (argument: string, files: Record<string, string> = {}): string =>
    written({ 'package.json': `{"scripts":{"start":"node kv.js ${argument}"}}`, ...files }).text;

  test('an issued key is not copied, even from a committed file', () => {
    expect(draftFor(`ghp_${'a1'.repeat(18)}`)).toContain(`'kv.js', '${secretMark}'`);
  });

  test('a secret of .env is not copied in any known encoding', () => {
    const env = { '.env': 'ADMIN_PASSWORD=made-up-4-tests\n' };
    const encoded = Buffer.from('made-up-4-tests').toString('hex');
    expect(draftFor(encoded, env)).toContain(`'kv.js', '${secretMark}'`);
    expect(draftFor(encoded)).toContain(encoded);
  });
});

describe('no file is overwritten', () => {
  test.each(configFileNames)('where %s is there already', (name) => {
    const folder = folderOf({ [name]: 'mine' });
    expect(() => writeConfig(folder, surveyProject(folder, []))).toThrow(
      expect.objectContaining({
        code: 'usage',
        message: `${join(folder, name)} already exists and is left unchanged`,
      }),
    );
    expect(readdirSync(folder)).toEqual([name]);
    expect(readFileSync(join(folder, name), 'utf8')).toBe('mine');
  });

  test('a missing folder is rejected', () => {
    const folder = folderOf({ file: '' });
    for (const path of [join(folder, 'nowhere'), join(folder, 'file')])
      expect(() => writeConfig(path, surveyProject(path, []))).toThrow(
        expect.objectContaining({ code: 'usage' }),
      );
  });
});
