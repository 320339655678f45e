import { expect, test } from 'vitest';
import { topologyOf } from '../../core/model/topology.ts';
import { crashesInRecovery, crashesOfMany } from '../steps/crashes/plain-crashes.ts';
import { pauses } from '../steps/pauses.ts';
import { interleaved } from './order.ts';
import { isSkipped } from './skip.ts';
import { stepNamed, systemOfRoles } from './system.fixture.ts';

const single = { ...topologyOf({ nodes: 1 }).roles[0]!, count: 1 };
const roles = [
  { ...single, name: 'cache' },
  { ...single, name: 'store' },
];
const steps = [
  ...[...crashesOfMany, ...crashesInRecovery, pauses].flatMap((each) =>
    each.steps(systemOfRoles(roles), []),
  ),
  stepNamed('after-write:log'),
];

const skippedBy = (...skip: string[]): string[] =>
  steps.filter((step) => isSkipped(step, systemOfRoles(roles, skip))).map((step) => step.name.id);

const killsOf = (role: string): string[] =>
  ['kill', 'slow-kill', 'kill-again'].map((fault) => `${fault}:${role}:all`);

test.each(['kill:cache:all', 'kill:cache'])('%s skips no step of another role', (word) => {
  expect(skippedBy(word)).toEqual(killsOf('cache'));
});

test.each(['kill', 'kill:all', 'kill:cache:all,kill:store'])('%s skips every kill', (words) => {
  expect(skippedBy(...words.split(','))).toEqual([
    ...interleaved([killsOf('cache'), killsOf('store')]),
    'after-write:log',
  ]);
});
