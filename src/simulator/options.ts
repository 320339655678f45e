/**
 * Parses the simulator's `--option sim.…` values. Most set conditions (the speed and reliability of
 * the network and disks) that are otherwise drawn from the seed.
 */
import { usageError } from '../core/errors.ts';
import { drawConditions, quietConditions, type Conditions } from './conditions.ts';
import type { ProgramLimits } from './nodejs/limits.ts';

type Options = Readonly<Record<string, string>>;

const conditionsOption = 'sim.conditions';
const latencyOption = 'sim.latency-ms';

/** Options with a single number, and the condition that each sets. */
const numberOptions = {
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

const splitOption = 'sim.split-share';
const holdOption = 'sim.hold-share';
const fileDelayOption = 'sim.file-delay-ms';
const busyOption = 'sim.busy-seconds';
const memoryOption = 'sim.memory-megabytes';
const defaultSplitShare = 0.05;
const defaultHoldShare = 0.05;
const defaultBusySeconds = 10;

/** Every option with its description. */
export const simOptions: Options = {
  [conditionsOption]:
    'network and disk conditions that no other option sets: random (default, by the seed) or calm, as on a quiet host',
  [latencyOption]: `the minimum and maximum latency of a frame (calm: ${quietConditions.latencyMsMin}-${quietConditions.latencyMsMax})`,
  ...Object.fromEntries(
    Object.entries(numberOptions).map(([name, { description, field }]) => [
      name,
      `${description} (calm: ${quietConditions[field]})`,
    ]),
  ),
  [splitOption]: `the share of a Node.js program's reads that get only a part of what has arrived (${defaultSplitShare}; calm: 0)`,
  [holdOption]: `the share of a database's writes and statements in transactions that are held back for up to 0.2 s (${defaultHoldShare}; calm: 0)`,
  [fileDelayOption]:
    "the longest random delay of a Node.js program's file calls (0.5); with 0 they keep their order",
  [busyOption]: `how long a Node.js program or a database may compute without a pause, in processor time (${defaultBusySeconds})`,
  [memoryOption]: 'how much memory a run of Node.js programs may take (by the limit of the heap)',
};

export const splitShareOf = (options: Options): number =>
  shareOf(splitOption, options, defaultSplitShare);

export const holdShareOf = (options: Options): number =>
  shareOf(holdOption, options, defaultHoldShare);

export const fileDelayOf = ({ [fileDelayOption]: text }: Options): number | undefined =>
  text === undefined ? undefined : parseNumber(fileDelayOption, text, 60_000, 0);

/** Reads an option that is a share from 0 to 1. Under calm conditions its default is 0. */
function shareOf(name: string, options: Options, defaultShare: number): number {
  const text = options[name];
  if (text !== undefined) return parseNumber(name, text, 1, defaultShare);
  return options[conditionsOption] === 'calm' ? 0 : defaultShare;
}

/** The limits on a program's CPU time and memory. A value below 1 is raised to 1. */
export function limitsOf(options: Options): ProgramLimits {
  const optionValue = (name: string, example: number): number | undefined =>
    options[name] === undefined
      ? undefined
      : Math.max(1, parseNumber(name, options[name], 1_000_000, example));
  return {
    busySeconds: optionValue(busyOption, 60) ?? defaultBusySeconds,
    megabytes: optionValue(memoryOption, 8192),
  };
}

/** The conditions of a run with these options; throws a usage error for any invalid value. */
export function conditionsOf(options: Options, seed: string): Conditions {
  // Called only to validate their options.
  splitShareOf(options);
  holdShareOf(options);
  fileDelayOf(options);
  limitsOf(options);
  const overrides = Object.entries(numberOptions).flatMap(([name, { field, max }]) =>
    options[name] === undefined
      ? []
      : [[field, parseNumber(name, options[name], max, quietConditions[field])] as const],
  );
  return {
    ...baseConditions(options[conditionsOption] ?? 'random', seed),
    ...latencyOf(options[latencyOption]),
    ...Object.fromEntries(overrides),
  };
}

/** The conditions of a plan as explicit options, which keep them under another seed. */
export function conditionOptions(plan: {
  readonly options: Options;
  readonly seed: string;
}): Record<string, string> {
  const conditions = conditionsOf(plan.options, plan.seed);
  return {
    [latencyOption]: `${conditions.latencyMsMin}-${conditions.latencyMsMax}`,
    'sim.slow-share': String(conditions.slowShare),
    'sim.losses-per-hour': String(conditions.lossesPerHour),
    'sim.sync-ms': String(conditions.syncMs),
  };
}

function baseConditions(value: string, seed: string): Conditions {
  if (value === 'random') return drawConditions(seed);
  if (value === 'calm') return quietConditions;
  throw usageError(`--option ${conditionsOption} is "${value}": expected random or calm`, 'random');
}

const latencyMsLimit = 60_000;

/** Parses `MIN-MAX`, or one number for both. Anything else gives NaN, which fails the check. */
function latencyOf(text: string | undefined): Partial<Conditions> {
  if (text === undefined) return {};
  const [, least, most = least] = /^(\d[\d.]*)(?:-(\d[\d.]*))?$/.exec(text) ?? [];
  const latencyMsMin = Number(least);
  const latencyMsMax = Number(most);
  if (!(latencyMsMin <= latencyMsMax && latencyMsMax <= latencyMsLimit))
    throw usageError(
      `--option ${latencyOption} is "${text}", not MIN-MAX in milliseconds, at most ${latencyMsLimit}`,
      '0.1-0.5',
    );
  return { latencyMsMin, latencyMsMax };
}

/** Parses a number from 0 to `max`. `example` is suggested in the error for an invalid value. */
function parseNumber(name: string, text: string, max: number, example: number): number {
  const value = Number(text);
  if (text.trim() !== '' && value >= 0 && value <= max) return value;
  throw usageError(`--option ${name} is "${text}", not a number from 0 to ${max}`, `${example}`);
}
