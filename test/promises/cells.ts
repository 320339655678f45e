/** Runs the stores of a cell, and states what must come of them. */
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Traits } from '../../bench/verdicts/programs/liars/traits.ts';
import type { RunTestOptions } from '../../src/campaign/testing/test-run.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { rows, type Row } from './matrix.ts';

export interface Cell {
  readonly title: string;
  readonly row: Row;
  readonly workload: string;
}

export type CellVerdict = Pick<VerdictFile, 'verdict' | 'summary' | 'promises'>;

/** Files run side by side, so each takes one of several shares. */
export const cellsOf = (runtime: 'sim' | 'process', share: number, shares: number): Cell[] =>
  rows
    .filter(({ stores }) => (stores?.needsProcesses ? 'process' : 'sim') === runtime)
    .flatMap((row) =>
      row.workloads.map((workload) => ({ title: `${row.text} with ${workload}`, row, workload })),
    )
    .filter((_, index) => index % shares === share - 1);

function settingsOf({ row, workload }: Cell, traits: Traits, seed: number): RunTestOptions {
  const { steps, nodes = 3, needsProcesses } = row.stores!;
  return {
    config: join(import.meta.dirname, 'dsp.config.ts'),
    system: row.system,
    runtime: needsProcesses ? 'process' : 'sim',
    nemesis: ['sweep'],
    workload,
    nodes,
    seed,
    recoveryBoundSeconds: 10,
    option: {
      traits: JSON.stringify(traits),
      'sweep.only': steps,
      ...(!needsProcesses && { 'sim.conditions': 'calm' }),
    },
  };
}

/** A single step may miss a loss that needs a write in the last moments, as on the scoreboard. */
const liarSeeds = [1, 2, 3];

export async function expectCellFilled(
  cell: Cell,
  run: (settings: RunTestOptions) => Promise<CellVerdict>,
): Promise<void> {
  const { keeper, liars } = cell.row.stores!;
  const outcomeOf = async (traits: Traits, seed: number) => {
    const { verdict, summary, promises } = await run(settingsOf(cell, traits, seed));
    const status = promises?.find(({ name }) => name === cell.row.name)?.status;
    return { traits, verdict, status, summary };
  };
  expect(await outcomeOf(keeper, 1)).toMatchObject({ verdict: 'valid', status: 'held' });
  for (const liar of liars) {
    let outcome;
    for (const seed of liarSeeds) {
      outcome = await outcomeOf(liar, seed);
      if (outcome.verdict !== 'valid') break;
    }
    // A loss that shows as a repeated id, say, breaks no promise by name, and leaves this in doubt.
    const status = expect.stringMatching(/^(broken|not-tested)$/);
    expect(outcome).toMatchObject({ verdict: 'invalid', status });
  }
}
