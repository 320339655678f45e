/** Whatever a user skips, no step, audit or storm injects it. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { faultTimeline } from '../../src/core/faults/timeline.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

const out = freshFolder();
afterAll(() => rmSync(out, { recursive: true, force: true }));

const sweep = `sweep --runtime sim --nodes 3 --rate 20 --depth first --seed 1 --out ${out} --option sweep.storm-seconds=20`;
const families = [
  'kill',
  'power-loss',
  'pause',
  'partition',
  'clock',
  'restart',
  'slow-disk',
  'slow-link',
  'flaky-link',
];

test('no skipped fault enters a history', { timeout: 300_000 }, async () => {
  const property = fc.property(
    fc.subarray(families, { minLength: 1, maxLength: 3 }),
    async (skip) => {
      const { exitCode, stderr } = await dsp(`${sweep} --skip ${skip.join()}`);
      expect(exitCode, stderr).toBe(0);
      const lines = readFileSync(join(out, 'latest/history.jsonl'), 'utf8').trim().split('\n');
      const entries = lines
        .map((line) => JSON.parse(line) as Entry)
        .filter((entry) => 'process' in entry);
      const injected = faultTimeline(entries).map(({ family }) =>
        family === 'succession' ? 'partition' : family,
      );
      expect(new Set(injected).size).toBeGreaterThan(3);
      expect(injected.filter((family) => skip.includes(family))).toEqual([]);
    },
  );
  await fc.assert(property, { numRuns: 6, seed: 1, endOnFailure: true });
});
