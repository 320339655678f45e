/** Draws the ids of steps, with the names that users may give to roles, faults and parts. */
import * as fc from 'fast-check';
import { diskCalls } from '../faults/crash-point.ts';
import { type PlainStepId, type PointStepId, pointWays, type StepId } from './step-id.ts';
import { roleNameForm } from './topology.ts';

/** Names that look like words of the grammar. */
const lookAlikes = fc.constantFrom('start', 'catch-up', 'fail-read', 'after-sync', 'scenario');
const name = fc.oneof(fc.stringMatching(/^[a-z0-9][a-z0-9._-]{0,20}$/), lookAlikes);
const role = fc.oneof(fc.stringMatching(roleNameForm), lookAlikes);
const jointRole = fc.array(role, { minLength: 1, maxLength: 3 }).map((roles) => roles.join('+'));
const files = fc.stringMatching(/^[\w./*-]{1,20}$/);
const target = fc.constantFrom('leader', 'follower', 'all');

const plain = (parts: readonly string[], scope: readonly string[]): PlainStepId => ({
  form: 'plain',
  parts,
  scope,
});

/** Steps with two parts have no scope if they begin with a user's name, as `ACTION+kill` does. */
const plainIds: fc.Arbitrary<PlainStepId> = fc.oneof(
  fc.tuple(name, fc.subarray(['kill'])).map(([action, rest]) => plain([action, ...rest], [])),
  fc
    .tuple(fc.constantFrom('scenario', 'slow', 'catch-up'), fc.array(role, { maxLength: 2 }))
    .map(([kind, scope]) => plain([kind], scope)),
  fc
    .tuple(
      fc.oneof(fc.constant(['kill']), fc.constant(['catch-up']), fc.tuple(name, name, name)),
      fc.array(jointRole, { maxLength: 1 }),
      fc.oneof(target, files),
    )
    .map(([parts, roles, last]) => plain(parts, [...roles, last])),
);

const atPoint = fc.record({
  form: fc.constant('point' as const),
  way: fc.constantFrom(...pointWays),
  call: fc.constantFrom(...diskCalls),
  files,
  state: fc.oneof(
    fc.constantFrom(undefined, 'torn'),
    files.map((each) => `only-lost:${each}`),
  ),
});

const sources = fc.oneof(
  name.filter((action) => action !== 'start').map((action) => plain([action], [])),
  fc.array(jointRole, { maxLength: 1 }).map((roles) => plain(['catch-up'], [...roles, 'follower'])),
);

const ledBy = (lead: fc.Arbitrary<Pick<PointStepId, 'source' | 'occasion'>>) =>
  fc.tuple(atPoint, lead).map(([point, each]): PointStepId => Object.assign({}, point, each));

const firstCrashes = ledBy(
  fc.oneof(
    fc.constant({}),
    fc.record({ occasion: fc.constantFrom('start', 'stop', 'election', 'first-start') }),
    fc.record({ source: sources }),
  ),
);

export const stepIds: fc.Arbitrary<StepId> = fc.oneof(
  plainIds,
  firstCrashes,
  ledBy(fc.record({ source: firstCrashes, occasion: fc.constant('start') })),
);
