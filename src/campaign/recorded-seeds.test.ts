import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { configSchema } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import { scratchFolder } from '../core/host/scratch-folder.ts';
import { builtIn } from '../run/plan/definitions.ts';
import type { HuntResult } from './hunt.ts';
import { recordSeeds, withRecordedSeeds } from './recorded-seeds.ts';
import { plansOfHunt, selftestOf } from './selftest.ts';

const folder = scratchFolder();
afterAll(() => folder[Symbol.dispose]());
const path = join(folder.path, 'seeds.txt');

const settings = settingsFromConfig(configSchema.parse({ runtime: 'sim', seed: '1' }));
const selftest = selftestOf(settings, { seeds: 3, rightSeeds: 0 }, builtIn);

test('tries the recorded nemesis and seed first, and the others after a miss', () => {
  const { system, bug, nemesis } = selftest.hunts.find(
    (hunt, index, all) => all[index - 1]?.bug === hunt.bug,
  )!;
  writeFileSync(path, `${system} ${bug.id} ${nemesis} 2\r\n`);
  const { hunts } = withRecordedSeeds(selftest, path);
  const first = hunts.find((hunt) => hunt.bug === bug)!;
  expect(first.nemesis).toBe(nemesis);
  expect(Array.from(plansOfHunt(first), ({ seed }) => seed)).toEqual(['2', '1', '3']);
  expect(hunts).toHaveLength(selftest.hunts.length);
});

test('updates what was searched for, and keeps the rest', () => {
  writeFileSync(path, 's a kill 1\ns b kill 1\ns c kill 1\n');
  const result = { system: 's', nemesis: 'kill' } as HuntResult;
  recordSeeds(path, [
    { ...result, bug: 'a', seed: '7' },
    { ...result, bug: 'b' },
  ]);
  expect(readFileSync(path, 'utf8')).toBe('s a kill 7\ns c kill 1\n');
});

test('refuses another kind of file', () => {
  writeFileSync(path, '{}');
  expect(() => withRecordedSeeds(selftest, path)).toThrow(':1: expected SYSTEM BUG NEMESIS SEED');
});
