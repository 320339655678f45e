/** A damaged trace of a start script loses programs, and never fails. */
import { expect, test } from 'vitest';
import { logOf, sampleTrace } from '../../src/runtimes/observation/trace.fixture.ts';
import { damage, damaged, type Damage } from './damage.ts';
import { fuzz } from './fuzzing.ts';

test('each program of a damaged trace has an absolute path', async () => {
  await fuzz(1000, [damage], (done: Damage) => {
    const { runs } = logOf([damaged(sampleTrace, done)]);
    expect(runs.filter(({ program }) => !program.startsWith('/'))).toEqual([]);
  });
});
