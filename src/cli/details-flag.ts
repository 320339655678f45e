/** The flag of all commands that end with the result of a run. */
import { Flags } from '@oclif/core';

export const detailsFlag = Flags.boolean({
  summary: 'print the whole result, with every step, instead of one screen',
  env: 'DSP_DETAILS',
});
