import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { stepIds } from './step-id.fixture.ts';
import { kindOfStep, parseStepId, printStepId, roleInWord, scopeWordsOf } from './step-id.ts';

test('an id is parsed from its name, whatever the user has called roles, faults and parts', async () => {
  await fc.assert(
    fc.property(stepIds, (id) => void expect(parseStepId(printStepId(id))).toEqual(id)),
    { numRuns: scaled(5000) },
  );
});

test('the names in the runs of released versions print as they were parsed', () => {
  const path = new URL('../../../test/fixtures/stored-step-names.txt', import.meta.url);
  const names = readFileSync(path, 'utf8').trimEnd().split('\n');
  const ids = names.map(parseStepId);
  expect(ids.map(printStepId)).toEqual(names);
  expect(ids.filter(({ form }) => form === 'point')).toHaveLength(13);
});

test.each([
  ['calm', ['calm'], []],
  ['kill:primary+replica:all', ['kill'], ['primary+replica', 'all']],
  ['only-copy+kill+peer-away:db:follower', ['only-copy', 'kill', 'peer-away'], ['db', 'follower']],
  ['crash-images:catch-up:follower', ['crash-images'], ['catch-up', 'follower']],
  ['fail-write', ['fail-write'], []],
  ['only-copy+kill+fail-read:follower', ['only-copy', 'kill', 'fail-read'], ['follower']],
  ['kill:db+fail-read:all', ['kill'], ['db+fail-read', 'all']],
])('%s is a plain step', (name, parts, scope) => {
  expect(parseStepId(name)).toEqual({ form: 'plain', parts, scope });
});

test('a step at a point has what leads there, the call, the files and the state', () => {
  const name = 'catch-up:a+b:follower+before-sync:log@only-lost:wal/*+start+fail-read:snap/*.tmp';
  expect(parseStepId(name)).toEqual({
    form: 'point',
    source: {
      form: 'point',
      source: { form: 'plain', parts: ['catch-up'], scope: ['a+b', 'follower'] },
      way: 'before',
      call: 'sync',
      files: 'log',
      state: 'only-lost:wal/*',
    },
    occasion: 'start',
    way: 'fail',
    call: 'read',
    files: 'snap/*.tmp',
  });
});

test.each([
  ['catch-up+kill:a+b:follower', 'catch-up+kill', ['a', 'b', 'follower']],
  ['partition:api:all-from-db+copy', 'partition', ['api', 'db', 'copy']],
  ['catch-up:db:follower+after-rename:snap', 'after-rename', ['db', 'follower']],
  ['start+after-rename:snap', 'after-rename', []],
])('%s has the kind %s, and may name the roles %j', (name, kind, words) => {
  expect(kindOfStep(name)).toBe(kind);
  expect(scopeWordsOf(parseStepId(name)).map(roleInWord)).toEqual(words);
});
