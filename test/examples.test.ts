/** Examples: what they claim can be read, and become commands. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { trackRecord } from '../scripts/examples/track-record.ts';
import { exampleCommand, parseExample, readExamples } from '../src/cli/init/examples.ts';

const folder = new URL('../examples/', import.meta.url);
const folders = readdirSync(folder).filter((name) => name !== 'README.md');

test('every example says what it shows, but for those without an unsafe and a safe setting', () => {
  const examples = readExamples(folder);
  const others = new Set([
    'applications',
    'checkout',
    'client-programs',
    'leader-election',
    'raft-store',
    'services',
    'stores',
    'tutorial',
  ]);
  expect(folders.filter((name) => !examples.has(name) && !others.has(name))).toEqual([]);
});

test('the index has one row for each example, and no others', () => {
  const index = readFileSync(new URL('README.md', folder), 'utf8');
  const listed = [...index.matchAll(/^\| \[([\w-]+)\]\(\1\) \|/gm)].map(([, name]) => name!);
  expect(listed.toSorted()).toEqual(folders.toSorted());
});

test('the track record leaves out a planted bug, also once it is measured', () => {
  expect(readExamples(folder).get('redis-workers')![0]!.measured).toBeDefined();
  expect(trackRecord().join()).not.toContain('redis-workers');
  expect(trackRecord().join()).toContain('examples/valkey');
});

const written = {
  server: 'Redis',
  needs: ['redis-server'],
  finding: 'writes are lost',
  source: 'https://example.org/lost',
  unsafe: { setting: 'failover', arguments: '--nemesis kill' },
  safe: { setting: 'no failover', arguments: '' },
  seconds: 10,
};

test('findings are read as they are written, and become commands', () => {
  const [finding] = parseExample(JSON.stringify([written]));
  expect(finding).toEqual(written);
  expect(exampleCommand(finding!.unsafe, 10)).toBe('npx dsp test --nemesis kill --time-limit 10');
  expect(exampleCommand(finding!.safe, 10)).toBe('npx dsp test --time-limit 10');
  expect(exampleCommand(finding!.safe, 30)).toBe('npx dsp test');
});

test.each([
  [{ source: 'a blog' }, /URL.*source/s],
  [{ needs: [] }, /needs/],
  [{ second: 10 }, /second/],
  [{ safe: { setting: 'x', arguments: '--time-limit 5' } }, /into seconds.*safe\.arguments/s],
])('a finding with a mistake is refused, with its field: %j', (mistake, message) => {
  expect(() => parseExample(JSON.stringify([{ ...written, ...mistake }]))).toThrow(message);
});
