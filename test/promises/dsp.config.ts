/** A system for each row of the matrix. */
import { defineConfig } from 'dsp-harness';
import { store } from '../../bench/verdicts/programs/liars/system.ts';
import { rows } from './matrix.ts';

export default defineConfig({
  systems: Object.fromEntries(
    rows.map(({ system, declared }) => [system, { ...store, promises: declared }]),
  ),
  rate: 40,
});
