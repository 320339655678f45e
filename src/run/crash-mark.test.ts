import { expect, test } from 'vitest';
import { simulatedSystems } from '../../nodes/simulated-systems.ts';
import type { Plan } from '../core/model/plan.ts';
import { builtIn } from './plan/definitions.ts';
import { simPlan } from './plan/plan.fixture.ts';
import { simulate } from './simulate.ts';

/** The mark of a node that throws during the load. */
async function markOf(plan: Plan): Promise<unknown> {
  const correct = simulatedSystems[plan.system]!;
  const program: typeof correct.program = async (env, settings) => {
    if (env.node === 'n2')
      env.after(2000, () => {
        throw new RangeError('no entry 7');
      });
    await correct.program(env, settings);
  };
  const { history } = await simulate(plan, builtIn, { system: { ...correct, program } });
  return history.entries.find(({ f }) => f === 'node-exited')?.value;
}

test('a crash is recorded with its error line', async () => {
  const plan = simPlan({ nemesis: [], timeLimit: 3, rate: 5, recoveryBoundSeconds: 3 });
  const exit = { node: 'n2', how: 'exit code 70' };
  expect(await markOf(plan)).toEqual({ ...exit, error: 'RangeError: no entry 7' });
});
