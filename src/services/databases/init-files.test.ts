import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { initDigest, initFiles, initMounts, sqlOf } from './init-files.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-test-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function write(name: string, content = ''): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

test('a folder gives its scripts in the order of their names, and no other files', () => {
  for (const name of ['2.sh', '10.sql', '3.sql.gz', 'rows.csv', '.hidden.sql']) write(name);
  expect(initFiles(folder).map((path) => basename(path))).toEqual(['10.sql', '2.sh', '3.sql.gz']);
});

test('a list keeps its order in a container, and a single folder is mounted whole', () => {
  const schema = write('schema.sql');
  const rows = write('rows.sql');
  expect(initMounts([schema, rows])).toEqual({
    '/docker-entrypoint-initdb.d/0001-schema.sql': schema,
    '/docker-entrypoint-initdb.d/0002-rows.sql': rows,
  });
  expect(initMounts(folder)).toEqual({ '/docker-entrypoint-initdb.d': folder });
});

test('the digest changes with any file below the folder, and only with its content', () => {
  mkdirSync(join(folder, 'parts'));
  write('parts/rows.csv', '1');
  const first = initDigest(folder);
  write('parts/rows.csv', '2');
  expect(initDigest(folder)).not.toBe(first);
  write('parts/rows.csv', '1');
  expect(initDigest(folder)).toBe(first);
});

test('a file that is missing, of another type or not compressed is named', () => {
  expect(() => initFiles(join(folder, 'gone.sql'))).toThrow(/gone\.sql does not exist/);
  expect(() => initFiles(write('dump.tar'))).toThrow(/dump\.tar must end in \.sql/);
  expect(() => sqlOf(write('plain.sql.gz', 'SELECT 1'))).toThrow(/cannot read .*plain\.sql\.gz/);
});
