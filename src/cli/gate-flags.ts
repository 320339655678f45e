/** The flags that decide which failures fail `dsp test` and `dsp campaign`. */
import { Flags } from '@oclif/core';

export const gateFlags = {
  known: Flags.string({
    helpValue: 'known.txt',
    summary: 'a file with fingerprints of known failures, one on each line; only others fail',
  }),
  'fail-on': Flags.string({
    helpValue: 'invalid',
    summary:
      'the results that fail the command, comma-separated: invalid, unknown, warning, and in a campaign unreached (a sometimes() that no run satisfied); errors always fail it [invalid,unknown]',
  }),
};
