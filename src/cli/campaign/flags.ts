/**
 * The flags of `dsp campaign` and `dsp selftest`: the settings of a run, except those that apply
 * only to `dsp test`, plus the flags for the matrix and the workers.
 */
import { Flags } from '@oclif/core';
import { keeps } from '../../campaign/campaign.ts';
import type { ConfigKey } from '../../config/schema.ts';
import { flagName } from '../../config/fields.ts';
import { gateFlags } from '../gate-flags.ts';
import { settingFlags } from '../setting-flags.ts';
import { trustFlags } from '../trust-flags.ts';
import { coordinatorFlags } from './queue-flags.ts';

/** Settings that only apply to a single `dsp test`: its number of runs, and what it keeps. */
const testOnlySettings: readonly ConfigKey[] = [
  'repeat',
  'untilFail',
  'stopOnViolation',
  'shrink',
  'keep',
];

const settings = Object.fromEntries(
  Object.entries(settingFlags).filter(([name]) => !testOnlySettings.map(flagName).includes(name)),
);

export const settingFlagsWithout = (...names: readonly string[]): typeof settings =>
  Object.fromEntries(Object.entries(settings).filter(([name]) => !names.includes(name)));

const matrixFlag = (helpValue: string, summary: string) =>
  Flags.string({ multiple: true, multipleNonGreedy: true, helpValue, summary });

/**
 * The flags that span the matrix: the campaign runs every combination (cell) of their values. Each
 * may be repeated.
 */
export const matrixFlags = {
  system: matrixFlag(
    'replicated-log',
    'what is tested; repeatable, each is an entry of the matrix',
  ),
  workload: matrixFlag(
    'register',
    'what clients do; all for each one that the system can run; repeatable, each is an entry of the matrix',
  ),
  nemesis: matrixFlag(
    'partition,kill',
    'kinds of faults to use together, comma-separated; none for no faults; all for each kind alone and then together; repeatable, each is an entry of the matrix',
  ),
};

/** The flags for how runs are varied and spread over workers, and the configuration file. */
export const poolFlags = {
  vary: Flags.boolean({
    allowNo: true,
    summary:
      'let the seed choose what is not set: workload, nodes, length of runs and faults, pairs of nemeses, options [true]',
  }),
  config: Flags.string({
    helpValue: 'dsp.config.ts',
    summary: 'the configuration file [the one in the working folder, if any]',
  }),
  workers: Flags.string({
    helpValue: '4',
    summary:
      'how many runs at the same time [one per core under sim, else 1: real runs disturb each other]',
  }),
};

/** The flags that select a campaign's runs, and say which folders are kept. */
export const campaignFlags = {
  seeds: Flags.string({
    helpValue: '1000',
    summary: 'how many seeds each cell runs, counting up from --seed [100]',
  }),
  shard: Flags.string({
    helpValue: '1/4',
    summary: 'run only part i of n equal parts of the campaign; needs --seed',
  }),
  coverage: Flags.boolean({
    summary: 'measure the code coverage of Node.js nodes; writes lcov and HTML',
  }),
  'stop-at-first': Flags.boolean({ summary: 'start no more runs after one that is not valid' }),
  keep: Flags.string({
    options: [...keeps],
    helpValue: 'failed',
    summary: 'which run folders to keep: failed, all or none [failed]',
  }),
  'run-seconds-max': Flags.string({
    helpValue: '300',
    summary: 'time limit of a run; then it is ended and counts as an error [from the settings]',
  }),
  resume: Flags.string({
    helpValue: 'latest',
    summary: 'continue a campaign: its folder, part of its name, or latest',
  }),
  bin: Flags.string({
    helpValue: './node',
    dependsOn: ['resume'],
    summary: "with --resume, for a campaign of dsp maelstrom: the node's program",
  }),
  merge: Flags.string({
    multiple: true,
    helpValue: 'FOLDER',
    summary: 'merge the shards in or below these folders into one campaign, and start no run',
  }),
};

const outputFlags = [...Object.keys(gateFlags), 'out', 'json', 'quiet', 'debug'];

/** The flags that may be combined with `--merge`. */
export const flagsAllowedWithMerge: ReadonlySet<string> = new Set([
  'merge',
  'config',
  ...outputFlags,
]);

/** The flags that may be combined with `--resume`. All other settings are part of the campaign. */
export const flagsAllowedWithResume: ReadonlySet<string> = new Set([
  'resume',
  ...Object.keys(trustFlags),
  ...Object.keys(coordinatorFlags),
  'workers',
  'stop-at-first',
  ...outputFlags,
]);
