/** Commands that repeat a run of Maelstrom's nodes must name the program: a plan is not trusted. */
import type { Plan } from '../model/plan.ts';
import { quoted } from './shell-quoting.ts';

/** With a leading space; empty for any other run. */
export const binFlagOf = ({ system, options: { bin } }: Plan): string =>
  system === 'maelstrom' && bin !== undefined ? ` --bin ${quoted(bin)}` : '';
