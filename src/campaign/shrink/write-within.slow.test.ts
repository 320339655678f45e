import { globSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtIn } from '../../run/plan/definitions.ts';
import { simPlan } from '../../run/plan/plan.fixture.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { writeWithin } from './write-within.ts';

test('a result with too many faults, or one that is late, leaves no folder', async () => {
  using out = temporaryFolder();
  const write = (timeLimitSeconds: number, faultsMax: number, leftMs: number) =>
    writeWithin(
      { ...simPlan(), nemeses: ['kill'], timeLimitSeconds },
      { kind: 'safety', finding: 'not-linearizable' },
      {
        definitions: builtIn,
        outFolder: out.path,
        trials: 1,
        stopNow: AbortSignal.any([]),
        faultsMax,
        abandonAtMs: performance.now() + leftMs,
      },
    );
  expect(await write(15, 100, Infinity)).toHaveProperty('test');
  const kept = realpathSync(join(out.path, 'latest'));
  expect(await write(15, 0, Infinity)).toBe('more-faults');
  expect(await write(100_000, Infinity, 1000)).toBe('out-of-time');
  expect(await write(15, Infinity, 0)).toBe('out-of-time');
  expect(realpathSync(join(out.path, 'latest'))).toBe(kept);
  expect(globSync('*/*/plan.json', { cwd: out.path })).toHaveLength(1);
}, 120_000);
