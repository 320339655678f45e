/** The command line of `npm run bench:verdicts`, and the trials that it selects. */
import { matchesGlob } from 'node:path';
import { parseArgs } from 'node:util';
import { type Form, isSweepPair, type Pair, type Side, sides } from './pair.ts';

export const usage = `npm run bench:verdicts -- [PAIR | GROUP | GLOB]... [FLAG]...
  --list          print the selected pairs and their commands
  --seeds N|A-B   seeds 1 to N, or A to B [3]
  --deciding      run only each pair's deciding step
  --depth first   run only the sweeps, each as its whole command with --depth first
  --only SIDE     broken or twin
  --jobs N        runs at a time [1]
  --busy N        busy loops beside the runs [0]
  --out FOLDER    save results there, and resume from them [results/verdicts/TIME]
  --dsp FOLDER    test another checkout of dsp, which must be built
  --write         run nothing, save the results in --out (if any), and update the manual`;

/** One run of dsp. */
export interface Trial {
  readonly pair: string;
  readonly side: Side;
  readonly form: Form;
  readonly seed: number;
  readonly busyLoops: number;
}

export interface Selection {
  readonly action: 'run' | 'help' | 'list' | 'write';
  readonly pairs: readonly Pair[];
  readonly sides: readonly Side[];
  readonly seeds: readonly number[];
  readonly form: Form;
  readonly jobs: number;
  readonly busyLoops: number;
  readonly out: string | undefined;
  readonly checkout: string | undefined;
}

const options = {
  help: { type: 'boolean' },
  list: { type: 'boolean' },
  write: { type: 'boolean' },
  seeds: { type: 'string', default: '3' },
  deciding: { type: 'boolean' },
  depth: { type: 'string' },
  only: { type: 'string' },
  jobs: { type: 'string', default: '1' },
  busy: { type: 'string', default: '0' },
  out: { type: 'string' },
  dsp: { type: 'string' },
} as const;

export function parseSelection(args: readonly string[], all: readonly Pair[]): Selection {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const chosenSides = sides.filter((side) => (values.only ?? side) === side);
  if (chosenSides.length === 0) throw new Error('--only must be broken or twin');
  const form = parseForm(values.depth, values.deciding === true);
  const named = pairsNamed(positionals, all);
  const pairs = form === 'first' ? named.filter(isSweepPair) : named;
  if (pairs.length === 0) throw new Error('--depth first needs a pair whose command is a sweep');
  return {
    action: (['help', 'list', 'write'] as const).find((flag) => values[flag]) ?? 'run',
    pairs,
    sides: chosenSides,
    seeds: parseSeeds(values.seeds),
    form,
    jobs: parseCount('--jobs', values.jobs, 1),
    busyLoops: parseCount('--busy', values.busy, 0),
    out: values.out,
    checkout: values.dsp,
  };
}

/** Seed by seed, so that an interrupted board has results for every pair. */
export const trialsOf = ({ seeds, pairs, sides, form, busyLoops }: Selection): Trial[] =>
  seeds.flatMap((seed) =>
    pairs.flatMap(({ name }) => sides.map((side) => ({ pair: name, side, form, seed, busyLoops }))),
  );

/** Identifies a trial, and names its folder. */
export const trialName = ({ pair, side, form, seed, busyLoops }: Trial): string =>
  `${pair}.${side}.${form}.seed-${seed}${busyLoops > 0 ? `.busy-${busyLoops}` : ''}`;

export function pairsNamed(names: readonly string[], all: readonly Pair[]): readonly Pair[] {
  if (names.length === 0) return all;
  const matches = (pair: Pair, name: string): boolean =>
    pair.groups.includes(name) ||
    (name === 'sweeps' && isSweepPair(pair)) ||
    matchesGlob(pair.name, name);
  const unknown = names.find((name) => !all.some((pair) => matches(pair, name)));
  if (unknown !== undefined) throw new Error(`no pair or group matches "${unknown}": see --list`);
  return all.filter((pair) => names.some((name) => matches(pair, name)));
}

function parseForm(depth: string | undefined, isDeciding: boolean): Form {
  if (depth === undefined) return isDeciding ? 'deciding' : 'whole';
  if (depth !== 'first') throw new Error('--depth must be first');
  if (isDeciding) throw new Error('--depth cannot be combined with --deciding');
  return 'first';
}

function parseSeeds(text: string): number[] {
  const [, first = '1', last] = /^(?:(\d{1,4})-)?(\d{1,4})$/.exec(text) ?? [];
  const length = Number(last) - Number(first) + 1;
  if (!(length > 0)) throw new Error('--seeds must be a count such as 10, or a range such as 4-6');
  return Array.from({ length }, (_, index) => Number(first) + index);
}

export function parseCount(flag: string, text: string, min: number): number {
  if (/^\d{1,2}$/.test(text) && Number(text) >= min) return Number(text);
  throw new Error(`${flag} must be a number from ${min} to 99`);
}
