import { expect, test } from 'vitest';
import type { Statement } from '../../core/model/explore.ts';
import { queueWritesIn, UsualEffects, withoutStartup } from './work-progress.ts';

const lines = {
  add: { text: 'EVAL add 1 wait', result: '7', actor: 0 },
  fetch: { text: 'EVAL fetch 2 wait active', result: '[job]' },
  idle: { text: 'EVAL fetch 2 wait active', result: '[0, 0]' },
  work: { text: 'INSERT INTO prints VALUES (7)', result: 'INSERT 1', protocol: 'postgresql' },
  finish: { text: 'EVAL finish 2 active completed', result: '0' },
  killed: { text: 'SET seen 7', result: 'OK', handling: 'killed-after' as const },
  settings: { text: 'HSET meta version 1', result: '1' },
  postpone: { text: 'EVAL postpone 2 active delayed', result: '0' },
};

const statementsOf = (names: string): Statement[] =>
  names.split(' ').map((name, at) => {
    const link = { protocol: 'redis', from: 'worker', to: 'redis', connection: 1 };
    const facts = { id: name, parameters: [], isInTransaction: false, possibleErrors: [] };
    const times = { arrivedNs: at, endedNs: at };
    return Object.assign(link, facts, times, lines[name as keyof typeof lines]);
  });

test.each([
  ['has run as usual', 'add fetch work finish idle', true],
  ['was skipped in its second attempt', 'add fetch fetch finish', true],
  ['is still claimed, while the other workers poll', 'add fetch idle idle idle', false],
  ['has its effect, but no acknowledgement', 'add fetch work idle', false],
  ['has put itself off', 'add fetch postpone finish', false],
])('whether a job has ended that %s', (_, names, hasEnded) => {
  const usual = statementsOf('add fetch work finish idle');
  expect(new UsualEffects(usual, usual).haveEndedIn(statementsOf(names))).toBe(hasEnded);
});

test.each([
  ['idle idle', []],
  ['idle add', ['add']],
  ['idle fetch postpone', ['fetch', 'postpone']],
])('of %s, the commands %j may have left a job', (names, ids) => {
  expect(queueWritesIn(statementsOf(names)).map(({ id }) => id)).toEqual(ids);
});

test('a restarted node is starting until it takes a job', () => {
  const statements = statementsOf('killed idle settings fetch postpone');
  const kept = withoutStartup(statements, statementsOf('add fetch work finish'));
  expect(kept.map(({ id }) => id)).toEqual(['killed', 'idle', 'fetch', 'postpone']);
});
