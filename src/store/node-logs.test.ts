import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readNodeLogs } from './node-logs.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-logs-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function write(node: string, file: string, text: string): void {
  mkdirSync(join(folder, 'nodes', node), { recursive: true });
  writeFileSync(join(folder, 'nodes', node, file), text);
}

const read = () =>
  readNodeLogs(folder).map(({ node, file, lines }) => [node, file, [...lines]] as const);

test('logs are read by node and file, with every line, the last one without its end too', () => {
  write('n2', 'stderr.log', 'a\n\nb');
  write('n1', 'stdout.log', 'c\n');
  write('n1', 'trace.jsonl', '{}\n');
  expect(read()).toEqual([
    ['n1', 'stdout.log', ['c']],
    ['n2', 'stderr.log', ['a', '', 'b']],
  ]);
});

test('a log that is read in many pieces has the same lines, each character whole', () => {
  const lines = Array.from({ length: 40_000 }, (_, n) => `${n}: größer`);
  write('n1', 'stdout.log', lines.join('\n'));
  expect(read()).toEqual([['n1', 'stdout.log', lines]]);
});

test('of a line without end only the beginning is kept', () => {
  write('n1', 'stdout.log', `${'x'.repeat(3_000_000)}\nnext\n`);
  const [[, , lines]] = read() as [readonly [string, string, string[]]];
  expect(lines[0]!.length).toBeLessThan(1_000_000);
  expect(lines[1]).toBe('next');
});

test('a folder without nodes has no logs', () => {
  expect(read()).toEqual([]);
});

test('a line has the time of the first stamp that covers it', () => {
  write('n1', 'stderr.log', 'ä\n\nb\nc\n');
  write('n1', 'stderr.times', '10 4\n20 6\n');
  const [log] = readNodeLogs(folder);
  expect([1, 2, 3, 4].map((line) => log!.timeOf!(line))).toEqual([10, 10, 20, undefined]);
});
