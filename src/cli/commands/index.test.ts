import { expect, test } from 'vitest';
import { commands, loadCommands } from './index.ts';

test('a command is registered alone, and a later call restores all in their order', async () => {
  await loadCommands(['--help']);
  const all = Object.keys(commands);
  await loadCommands(['check', 'history.edn']);
  expect(Object.keys(commands)).toEqual(['check']);
  await loadCommands(['--help']);
  expect(Object.keys(commands)).toEqual(all);
});
