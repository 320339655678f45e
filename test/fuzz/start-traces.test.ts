/** A damaged trace of a start script loses programs, and never fails. */
import { expect, test } from 'vitest';
import { logOf, sampleTrace, unusualTrace } from '../../src/runtimes/observation/trace.fixture.ts';
import { damage, damaged, type Damage } from './damage.ts';
import { fuzz } from './fuzzing.ts';

test.each([
  ['usual', sampleTrace],
  ['unusual', unusualTrace],
])('each program of a damaged %s trace has an absolute path', async (_, trace) => {
  await fuzz(1000, [damage], (done: Damage) => {
    const { runs } = logOf([damaged(trace, done)]);
    expect(runs.filter(({ program }) => !program.startsWith('/'))).toEqual([]);
  });
});
