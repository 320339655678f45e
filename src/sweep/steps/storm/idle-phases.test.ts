import { expect, test } from 'vitest';
import { operationStep, pending } from '../../../core/generator/step.ts';
import type { Generator } from '../../../core/seams/generator.ts';
import { ToyCluster } from '../../toy-cluster.fixture.ts';
import { IdlePhases } from './idle-phases.ts';

/** Every tenth write is a deletion. */
function writesFrom(count: number): Generator {
  const self: Generator = {
    step: ({ free: [thread] }) =>
      thread === undefined
        ? pending(self)
        : operationStep(
            { f: 'write', key: 1, value: count % 10 === 0 ? null : count, thread },
            writesFrom(count + 1),
          ),
    update: () => self,
  };
  return self;
}

test('a rare kind of write is the last before every other idle phase', async () => {
  const cluster = new ToyCluster({ load: writesFrom(1) });
  const lastValues = await cluster.run(async (controls) => {
    using phases = new IdlePhases(controls);
    const values: unknown[] = [];
    for (let count = 0; count < 6; count++) {
      await controls.load.waitForWrites(13, 1);
      await phases.begin();
      await controls.wait(0.5);
      values.push(cluster.history.findLast(({ type }) => type === 'invoke')!.value);
      controls.driver.isHeld = false;
    }
    return values;
  });
  expect(lastValues.filter((value) => value === null)).toHaveLength(3);
});
