import { expect, test } from 'vitest';
import { parseCrashPoint } from '../../core/faults/crash-point.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { pointStep, stepsOfRole } from './catalogue.ts';
import { stepNameOf } from './names.ts';
import { isSkipped } from './skip.ts';

const single = { ...topologyOf({ nodes: 1 }).roles[0]!, count: 1 };
const roles = [
  { ...single, name: 'cache' },
  { ...single, name: 'store' },
];
const steps = [
  ...roles.flatMap((role) => stepsOfRole(role, 'none')),
  pointStep({ way: 'crash', point: parseCrashPoint('after-write:log')! }),
];

const skippedBy = (...skip: string[]): string[] =>
  steps
    .filter((step) => isSkipped(step, skip, { roles }, roles))
    .map((step) => stepNameOf(step, { roles }).id);

const killsOf = (role: string): string[] =>
  ['kill', 'slow-kill', 'kill-again'].map((fault) => `${fault}:${role}:all`);

test.each(['kill:cache:all', 'kill:cache'])('%s skips no step of another role', (word) => {
  expect(skippedBy(word)).toEqual(killsOf('cache'));
});

test.each(['kill', 'kill:all', 'kill:cache:all,kill:store'])('%s skips every kill', (words) => {
  expect(skippedBy(...words.split(','))).toEqual([
    ...killsOf('cache'),
    ...killsOf('store'),
    'after-write:log',
  ]);
});
