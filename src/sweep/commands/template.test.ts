import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { commandsIn } from './template.ts';

function folderWith(modes: Record<string, number>): string {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-template-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, mode] of Object.entries(modes)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), '#!/bin/sh\n', { mode });
  }
  return folder;
}

test('the prefix of a file gives its kind, and other files are ignored', () => {
  const folder = folderWith({ finally_b: 0o755, parallel_driver_a: 0o755, helper_c: 0o644 });
  expect(commandsIn(folder, false).map(({ kind }) => kind)).toEqual(['finally', 'parallel_driver']);
});

test('a check that cannot run is refused', () => {
  const folder = folderWith({ parallel_driver_a: 0o755, finally_b: 0o644 });
  expect(() => commandsIn(folder, false)).toThrow(/finally_b is not executable/);
});

test('a folder with checks alone is refused', () => {
  expect(() => commandsIn(folderWith({ finally_b: 0o755 }), false)).toThrow(/has no driver/);
});

test('the parent of a template is refused with the name of the template', () => {
  const folder = folderWith({ 'main/serial_driver_a': 0o755 });
  const hint = `name one template: ${join(folder, 'main')}`;
  expect(() => commandsIn(folder, false)).toThrow(expect.objectContaining({ hint }));
});

test('a typed command keeps its words, and overlaps with itself only on request', () => {
  const words = ['sh', '-c', 'exit 0'];
  expect(commandsIn("sh -c 'exit 0'", false)).toEqual([
    { name: 'sh', kind: 'serial_driver', words },
  ]);
  expect(commandsIn('sh', true)).toMatchObject([{ kind: 'parallel_driver' }]);
});

test('a missing program is refused', () => {
  expect(() => commandsIn('./no-such-program', false)).toThrow(/was not found/);
});
