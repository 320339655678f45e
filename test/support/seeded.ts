/**
 * Random cases are the same in every run, so that a change is judged and not luck. `DSP_TEST_SEED`
 * chooses others, for a longer search.
 */
import * as fc from 'fast-check';

fc.configureGlobal({
  ...fc.readConfigureGlobal(),
  seed: Number(process.env['DSP_TEST_SEED'] ?? 1),
});
