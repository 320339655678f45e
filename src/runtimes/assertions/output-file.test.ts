import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../leftovers/temporary-folder.ts';
import { OutputFile } from './output-file.ts';

function linesAfter(write: (path: string, file: OutputFile) => void): string[] {
  using folder = temporaryFolder();
  const [path, lines] = [join(folder.path, 'out'), [] as string[]];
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

test('a file that a second process has emptied is read from its start', () => {
  const lines = linesAfter((path, file) => {
    appendFileSync(path, 'a long line\n');
    file.read();
    writeFileSync(path, 'short\n');
  });
  expect(lines).toEqual(['a long line', 'short']);
});

test('a file that the node has replaced gives a line that cannot be read', () => {
  expect(linesAfter((path) => rmSync(path))).toEqual(['the file was removed']);
});

test('the part of a line that a kill leaves counts only if it may be a violation', () => {
  const cutAfter = (text: string) => linesAfter((path) => appendFileSync(path, text));
  expect(cutAfter('{"antithesis_assert":{"condition":false,')).toHaveLength(1);
  expect(cutAfter('{"antithesis_assert":{"condition":true,')).toEqual([]);
});
