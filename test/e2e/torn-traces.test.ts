/**
 * Correct runs whose traces lose something at an end: no invariant may call what is missing a
 * violation, whichever node it is and wherever its trace is cut.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { invariantCheckers } from '../../checkers/invariants.ts';
import { nodeIds } from '../../src/core/model/ids.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import { readHistoryFile } from '../../src/store/formats/read-history.ts';
import { readPlan } from '../../src/store/read-run.ts';
import { traceEnds, tracePath } from '../../src/store/trace-ends.ts';
import { readTraces } from '../../src/store/traces.ts';
import { runsOf, unpackReleased } from '../support/released.ts';

let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-torn-'));
  await unpackReleased(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const lineEnd = 10;
const cutAt = (share: number) => (whole: Buffer) =>
  whole.subarray(0, Math.floor(whole.length * share));
const cutAfterLine = (share: number) => (whole: Buffer) =>
  whole.subarray(0, whole.lastIndexOf(lineEnd, whole.length * share) + 1);

const losses: readonly ((whole: Buffer) => Buffer | undefined)[] = [
  () => undefined,
  cutAt(0),
  cutAt(0.4),
  cutAfterLine(0.2),
  cutAfterLine(0.7),
];

/** What the run's invariants say. */
async function verdictsOn(run: string): Promise<ReadonlySet<string>> {
  const plan = readPlan(run);
  const history = readHistoryFile(join(run, 'history.jsonl'), 'jsonl', { strict: true });
  const input = { history, nodes: nodeIds(plan.nodes), trace: readTraces(run, plan) };
  const checkers = invariantCheckers.filter(({ name }) => plan.invariants!.includes(name));
  const verdicts = new Set<string>();
  for (const checker of checkers)
    verdicts.add((await checker.check(input, defaultBudget)).verdict.verdict);
  return verdicts;
}

test.each([
  ['says how long its traces were', '0ebc92a', true],
  ['does not say it', '53c0f23', false],
])(
  'what is missing in a trace of a run that %s is no violation',
  async (_, release, description) => {
    const runs = runsOf(folder, release).filter((run) => !run.endsWith('invalid'));
    expect(runs.length).toBeGreaterThan(0);
    for (const run of runs) {
      const { nodes } = readPlan(run);
      if (description) traceEnds(run, { nodes })[Symbol.dispose]();
      else rmSync(join(run, 'traces.json'), { force: true });
      expect(await verdictsOn(run)).toContain('valid');
      for (const path of nodeIds(nodes).map((node) => tracePath(run, node))) {
        const whole = readFileSync(path);
        for (const lose of losses) {
          const rest = lose(whole);
          if (rest === undefined) rmSync(path);
          else writeFileSync(path, rest);
          const verdicts = await verdictsOn(run);
          expect(verdicts, path).not.toContain('invalid');
          if (description) expect(verdicts, path).not.toContain('valid');
        }
        writeFileSync(path, whole);
      }
    }
  },
);
