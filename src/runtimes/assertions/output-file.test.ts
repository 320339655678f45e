import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../leftovers/temporary-folder.ts';
import { OutputFile } from './output-file.ts';

function linesAfter(write: (path: string, file: OutputFile) => void): string[] {
  using folder = temporaryFolder();
  const path = join(folder.path, 'out');
  const lines = [] as string[];
  const file = new OutputFile(path, (line) => lines.push(line));
  write(path, file);
  file.close();
  return lines;
}

test('a line that is written in pieces, or is very long, is read once and whole', () => {
  const long = 'é'.repeat(200_000);
  const lines = linesAfter((path, file) => {
    appendFileSync(path, 'one\ntw');
    file.read();
    appendFileSync(path, `o\n${long}\n`);
  });
  expect(lines).toEqual(['one', 'two', long]);
});

test.each(['short', 'a same size', 'a much longer line'])(
  'content that is replaced by "%s" is reported, and read again',
  (text) => {
    const lines = linesAfter((path, file) => {
      writeFileSync(path, 'a long line\n');
      file.read();
      writeFileSync(path, `${text}\n`);
    });
    expect(lines).toEqual(['a long line', 'the file was overwritten', text]);
  },
);

test('a hole that a truncation has left is reported', () => {
  expect(linesAfter((path) => writeFileSync(path, 'a\n\0\0b\n'))).toEqual([
    'the file was overwritten',
    'a',
    'b',
  ]);
});

test('a file that the node has replaced gives a line that cannot be read', () => {
  expect(linesAfter((path) => rmSync(path))).toEqual(['the file was removed']);
});

test('the part of a line that a kill leaves counts only if it may be a violation', () => {
  const cutAfter = (text: string) => linesAfter((path) => appendFileSync(path, text));
  expect(cutAfter('{"antithesis_assert":{"condition":false,')).toHaveLength(1);
  expect(cutAfter('{"antithesis_assert":{"condition":true,')).toEqual([]);
});
