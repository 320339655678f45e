/** The cells whose faults need real processes on served disks. */
import { rmSync } from 'node:fs';
import { describe, test } from 'vitest';
import type { RunTestOptions } from '../../src/campaign/testing/test-run.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { hasNetworks } from '../support/networks.ts';
import { canServeDisks } from '../support/served-disk.ts';
import { cellsOf, expectCellFilled, type CellVerdict } from './cells.ts';

export async function sweep({ option = {}, ...settings }: RunTestOptions): Promise<CellVerdict> {
  const out = freshFolder();
  using _folder = { [Symbol.dispose]: () => rmSync(out, { recursive: true, force: true }) };
  const flags = Object.entries({ ...settings, out }).map(([name, value]) => {
    const flag = name.replaceAll(/[A-Z]/g, '-$&').toLowerCase();
    return `--${flag}=${([value].flat() as (string | number)[]).join()}`;
  });
  const options = Object.entries(option).map(([name, value]) => `--option=${name}=${value}`);
  const { stdout, stderr } = await dsp(['test', '--json', ...flags, ...options]);
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout) as CellVerdict;
}

export function testRealCells(share: number, shares: number): void {
  describe.runIf(hasNetworks && canServeDisks())('on real processes', () => {
    for (const cell of cellsOf('process', share, shares))
      test(`${cell.title} is held by its keeper, and by no liar`, () =>
        expectCellFilled(cell, sweep));
  });
}
