/** The cells that the simulator serves. They run in this process, without any file. */
import { test } from 'vitest';
import { testPlanOf } from '../../src/campaign/testing/test-plan.ts';
import type { RunTestOptions } from '../../src/campaign/testing/test-run.ts';
import { judgeSimulated, simulate } from '../../src/run/simulate.ts';
import type { RunVerdict } from '../../src/run/verdict/verdict-from.ts';
import { cellsOf, expectCellFilled } from './cells.ts';

export async function simulated(settings: RunTestOptions): Promise<RunVerdict> {
  const { plan, definitions } = await testPlanOf(settings);
  return judgeSimulated(plan, await simulate(plan, definitions), definitions);
}

/** All cells take a quarter of an hour of CPU time, so the quick run has one for each value. */
export function testSimulatedCells(share: number, shares: number): void {
  for (const cell of cellsOf('sim', share, shares)) {
    const tags = cell.workload === cell.row.workloads[0] ? [] : ['full'];
    test(`${cell.title} is held by its keeper, and by no liar`, { tags }, () =>
      expectCellFilled(cell, simulated),
    );
  }
}
