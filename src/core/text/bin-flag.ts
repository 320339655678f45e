/**
 * The `--bin` flag for a command that repeats a Maelstrom run. The command must name the program,
 * because dsp never starts one that only a stored plan names.
 */
import type { Plan } from '../model/plan.ts';
import { quoted } from './shell-quoting.ts';

/** With a leading space; empty for any other run. */
export const binFlagOf = ({ system, options: { bin } }: Plan): string =>
  system === 'maelstrom' && bin !== undefined ? ` --bin ${quoted(bin)}` : '';
