/** What the outcomes of any step mean, and what to do about them. */
import { quoted } from '../../core/text/shell-quoting.ts';
import type { Fact } from '../explanation.ts';

/** `id` is absent for a kind of step, which `--only` does not accept. */
export const outcomeFacts = (id: string | undefined): Fact[] => [
  ['failed', 'A check found a violation during or after the step. `dsp show` prints the finding.'],
  [
    'not tested',
    'The fault had no effect, or its situation did not arise, so the step proves nothing. `dsp show` prints the reason.',
  ],
  [
    'next',
    id === undefined
      ? '`dsp sweep --list` prints the steps of your system, and `--only` runs one alone.'
      : `Run it alone with \`dsp sweep --only ${quoted(id)}\`, or leave it out with \`--skip\`.`,
  ],
];
