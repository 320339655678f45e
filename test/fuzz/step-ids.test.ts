/** Any string parses as a step's id and prints back, and none of its readers crashes. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stepIds } from '../../src/core/model/step-id.fixture.ts';
import { parseStepId, printStepId } from '../../src/core/model/step-id.ts';
import { explanationsOf } from '../../src/explain/explain.ts';
import { clusterCatalogue } from '../../src/sweep/cluster/catalogue.ts';
import { stepIndex } from '../../src/sweep/planner/plan-steps.ts';
import { etcdSystem } from '../../src/sweep/planner/system.fixture.ts';
import { fuzz, told } from './fuzzing.ts';

const pieces = `: + @ - +start+ election first-start catch-up:follower before-sync: fail-line: hold-read:
  wal/*.wal torn only-lost: kill scenario flipped-bit only-copy peer-away leader FILES`;
const piece = fc.oneof(
  { weight: 5, arbitrary: fc.constantFrom(...pieces.split(/\s+/)) },
  fc.string({ unit: 'binary', maxLength: 3 }),
  fc.constant('\n'),
);

const names = fc.oneof(
  fc.array(piece).map((all) => all.join('')),
  stepIds.map(printStepId),
  fc
    .tuple(stepIds.map(printStepId), fc.nat(40), fc.nat(2), piece)
    .map(([name, at, lost, added]) => name.slice(0, at) + added + name.slice(at + lost)),
);

test('any string prints as it was parsed', () =>
  fuzz(20_000, [names], (name) => expect(printStepId(parseStepId(name))).toBe(name)));

test('the planner finds no step by the name of another', () => {
  const { find } = stepIndex(clusterCatalogue, etcdSystem());
  return fuzz(2000, [names], async (name) => {
    const step = await told(() => find(name), name);
    expect(step?.name.id ?? name).toBe(name);
  });
});

test('any name is explained, or has no explanation', () =>
  fuzz(2000, [names], (name) => told(() => explanationsOf(name), name)));
