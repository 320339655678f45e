/** The command line of `npm run examples`. */
import { parseArgs } from 'node:util';
import type { Service } from './gallery.ts';
import type { Repeats } from './run-gallery.ts';

export interface Selection extends Repeats {
  /** The examples with stock servers. */
  readonly names: readonly string[];
  readonly services: readonly Service[];
  readonly fast: boolean;
  readonly write: boolean;
}

const options = {
  fast: { type: 'boolean', default: false },
  write: { type: 'boolean', default: false },
  runs: { type: 'string' },
  'fix-runs': { type: 'string' },
  jobs: { type: 'string' },
} as const;

export function selection(
  args: readonly string[],
  examples: readonly string[],
  gallery: readonly Service[],
): Selection {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const known = [...examples, 'services', ...gallery.map(({ name }) => name)];
  const unknown = positionals.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new Error(`unknown example "${unknown}": expected ${known.join(', ')}`);
  const isChosen = (name: string): boolean =>
    positionals.length === 0 || positionals.includes(name);
  const names = examples.filter(isChosen);
  const count = (flag: 'runs' | 'fix-runs' | 'jobs', otherwise: number): number => {
    const text = values[flag];
    if (text === undefined) return otherwise;
    if (!/^[1-9]\d{0,3}$/.test(text)) throw new Error(`--${flag} must be a number from 1 to 9999`);
    if (names.length > 0) throw new Error(`--${flag} applies to the gallery only: name "services"`);
    return Number(text);
  };
  const { fast, write } = values;
  // In CI, test/e2e/gallery.test.ts runs the gallery.
  const services =
    fast && positionals.length === 0
      ? []
      : gallery.filter(({ name }) => isChosen('services') || isChosen(name));
  const bug = count('runs', 1);
  const runs = { bug, fix: count('fix-runs', bug) };
  return { names, services, fast, write, runs, jobs: count('jobs', 1) };
}
