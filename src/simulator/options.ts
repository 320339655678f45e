/** The simulator's options. They set conditions that are otherwise drawn from the seed. */
import { usageError } from '../core/errors.ts';
import { drawConditions, quietConditions, type Conditions } from './conditions.ts';
import type { Limits } from './nodejs/limits.ts';

type Options = Readonly<Record<string, string>>;

const base = 'sim.conditions';
/** The earlier name of `base`, and the earlier names of its values. */
const weather = 'sim.weather';
const earlier: Options = { drawn: 'random', fair: 'calm' };
const latency = 'sim.latency-ms';

/** Options with a single number, and the condition that each sets. */
const numbers = {
  'sim.slow-share': {
    description: 'the share of all frames that take up to ten times as long',
    field: 'slowShare',
    max: 1,
  },
  'sim.losses-per-hour': {
    description: 'how often an hour a connection breaks spontaneously',
    field: 'lossesPerHour',
    max: 1_000_000,
  },
  'sim.sync-ms': { description: 'how long a sync of a disk takes', field: 'syncMs', max: 60_000 },
} as const satisfies Record<
  string,
  { readonly description: string; readonly field: keyof Conditions; readonly max: number }
>;

const split = 'sim.split-share';
const hold = 'sim.hold-share';
const fileDelay = 'sim.file-delay-ms';
const busy = 'sim.busy-seconds';
const memory = 'sim.memory-megabytes';
const usualSplitShare = 0.05;
const usualHoldShare = 0.05;
const usualBusySeconds = 10;

/** Every option with its description. */
export const simOptions: Options = {
  [base]:
    'network and disk conditions that no other option sets: random (default, by the seed) or calm, as on a quiet host',
  [weather]: `the earlier name of ${base}, with drawn for random and fair for calm`,
  [latency]: `how long a frame takes, least and most (calm: ${quietConditions.latencyMsMin}-${quietConditions.latencyMsMax})`,
  ...Object.fromEntries(
    Object.entries(numbers).map(([name, { description, field }]) => [
      name,
      `${description} (calm: ${quietConditions[field]})`,
    ]),
  ),
  [split]: `the share of a Node.js program's reads that get only a part of what has arrived (${usualSplitShare}; calm: 0)`,
  [hold]: `the share of a database's writes and statements in transactions that are held back for up to 0.2 s (${usualHoldShare}; calm: 0)`,
  [fileDelay]:
    "the longest random delay of a Node.js program's file calls (0.5); with 0 they keep their order",
  [busy]: `how long a Node.js program or a database may compute without a pause, in processor time (${usualBusySeconds})`,
  [memory]: 'how much memory a run of Node.js programs may take (by the limit of the heap)',
};

export const splitShareOf = (options: Options): number => shareOf(split, options, usualSplitShare);

export const holdShareOf = (options: Options): number => shareOf(hold, options, usualHoldShare);

export const fileDelayOf = ({ [fileDelay]: text }: Options): number | undefined =>
  text === undefined ? undefined : numberOf(fileDelay, text, 60_000, 0);

function shareOf(name: string, options: Options, usual: number): number {
  const text = options[name];
  if (text !== undefined) return numberOf(name, text, 1, usual);
  return ['calm', 'fair'].includes(options[base] ?? options[weather] ?? '') ? 0 : usual;
}

export function limitsOf(options: Options): Limits {
  const given = (name: string, example: number): number | undefined =>
    options[name] === undefined
      ? undefined
      : Math.max(1, numberOf(name, options[name], 1_000_000, example));
  return { busySeconds: given(busy, 60) ?? usualBusySeconds, megabytes: given(memory, 8192) };
}

/** The conditions of a run with these options; throws a usage error for any invalid value. */
export function conditionsOf(options: Options, seed: string): Conditions {
  splitShareOf(options);
  holdShareOf(options);
  fileDelayOf(options);
  limitsOf(options);
  const given = Object.entries(numbers).flatMap(([name, { field, max }]) =>
    options[name] === undefined
      ? []
      : [[field, numberOf(name, options[name], max, quietConditions[field])] as const],
  );
  return {
    ...baseConditions(options[base] ?? options[weather], seed),
    ...latencyOf(options[latency]),
    ...Object.fromEntries(given),
  };
}

function baseConditions(text: string | undefined, seed: string): Conditions {
  const value = text === undefined ? 'random' : (earlier[text] ?? text);
  if (value === 'random') return drawConditions(seed);
  if (value === 'calm') return quietConditions;
  throw usageError(`--option ${base} is "${text}": expected random or calm`, 'random');
}

const latencyMsLimit = 60_000;

function latencyOf(text: string | undefined): Partial<Conditions> {
  if (text === undefined) return {};
  const [, least, most = least] = /^(\d[\d.]*)(?:-(\d[\d.]*))?$/.exec(text) ?? [];
  const latencyMsMin = Number(least);
  const latencyMsMax = Number(most);
  if (!(latencyMsMin <= latencyMsMax && latencyMsMax <= latencyMsLimit))
    throw usageError(
      `--option ${latency} is "${text}", not MIN-MAX in milliseconds, at most ${latencyMsLimit}`,
      '0.1-0.5',
    );
  return { latencyMsMin, latencyMsMax };
}

function numberOf(name: string, text: string, max: number, example: number): number {
  const value = Number(text);
  if (text.trim() !== '' && value >= 0 && value <= max) return value;
  throw usageError(`--option ${name} is "${text}", not a number from 0 to ${max}`, `${example}`);
}
