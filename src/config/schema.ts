/**
 * The schema of all settings. Flags, `DSP_*` variables, `dsp.config.ts`, its messages and its JSON
 * schema are derived from it. It only checks the type of each value; `src/run/plan/plan.ts` checks
 * whether a system or nemesis of that name exists, and whether they are compatible.
 */
import { z } from 'zod';
import {
  defaultReadyTimeoutMs,
  defaultRecoveryBoundSeconds,
  networkChoices,
} from '../core/model/plan.ts';

const name = z.string().min(1);
const names = z.array(name);
const seconds = z.number().positive().max(86_400);
const secondsRange = z.tuple([seconds, seconds]);
const milliseconds = z.int().min(1).max(3_600_000);

/** Every key has a default, so parsing an empty object returns the default configuration. */
export const configSchema = z.strictObject({
  system: name.default('replicated-log').describe('what is tested (dsp list systems)'),
  workload: name.default('register').describe('what clients do (dsp list workloads)'),
  nemesis: names
    .default([])
    .describe(
      'kinds of faults, comma-separated; none for no faults; all for each in turn (dsp list nemeses)',
    ),
  runtime: name
    .default('process')
    .describe('where nodes run: process, docker, or sim for the simulator'),
  nodes: z.int().min(1).max(100).default(5).describe('how many nodes'),
  concurrency: z
    .union([z.int().min(1).max(10_000), z.string().regex(/^[1-9]\d{0,2}n$/)])
    .default('2n')
    .describe('client threads: a number, or a multiple of the nodes such as 2n'),
  rate: z
    .union([z.number().positive().max(1_000_000), z.literal('max')])
    .default(100)
    .describe('operations per second of all clients together; max for no limit'),
  timeLimit: seconds.default(30).describe('seconds of load with faults'),
  seed: z
    .union([name.max(100), z.int().transform(String)])
    .optional()
    .describe('seed of all random choices [a new one for each run]'),
  bug: names.default([]).describe('planted bugs, comma-separated or repeated (dsp list bugs)'),
  toxiproxy: name
    .default('auto')
    .describe('which Toxiproxy to use: auto, embedded, or the path of a toxiproxy-server'),
  network: z
    .enum(networkChoices)
    .default('auto')
    .describe(
      "the network of your servers: own (a separate one for each node), host (the host's or Docker's, where they can reach your databases and the internet), or auto (separate if possible)",
    ),
  image: z
    .record(z.string(), name)
    .default({})
    .describe(
      "container image, NAME=IMAGE; NAME is a system, toxiproxy, or base (the base image for dsp's own nodes); repeatable",
    ),
  option: z
    .record(z.string(), z.string())
    .default({})
    .describe(
      'an option of the system, the workload or a nemesis, KEY=VALUE, or KEY for KEY=true; repeatable',
    ),
  repeat: z
    .int()
    .min(1)
    .max(1_000_000)
    .default(1)
    .describe('how many runs, each with its own seed'),
  untilFail: z.boolean().default(false).describe('repeat until a run is not valid'),
  stopOnViolation: z
    .boolean()
    .default(false)
    .describe('end the load at the first violation, and continue with the verdict'),
  shrink: z
    .boolean()
    .default(true)
    .describe('shrink a simulated run that failed, for its report; a few seconds [true]'),
  keep: z.boolean().default(false).describe("keep the nodes' data folders after the run"),
  out: name.default('results').describe('where run folders are written'),
  faultSeconds: secondsRange.default([2, 5]).describe('minimum and maximum length of a fault'),
  calmSeconds: secondsRange.default([1, 3]).describe('minimum and maximum time between two faults'),
  operationTimeoutMs: milliseconds
    .default(2000)
    .describe(
      'how long a client waits for a response; then the operation may or may not have happened',
    ),
  readyTimeoutMs: milliseconds
    .default(defaultReadyTimeoutMs)
    .describe('how long a node may take to start'),
  statusTimeoutMs: milliseconds
    .default(2000)
    .describe('how long a node may take to report its leader'),
  recoveryBoundSeconds: seconds
    .default(defaultRecoveryBoundSeconds)
    .describe('after healing, how long clients may take to succeed and the cluster to settle'),
  quietSeconds: z
    .number()
    .min(0)
    .max(86_400)
    .default(2)
    .describe('how long the cluster must stay settled before the final reads'),
  checkBudgetSeconds: seconds
    .optional()
    .describe(
      'time limit of a checker; then its verdict is unknown [60, or the time limit if longer]',
    ),
  checkMemoryMegabytes: z
    .int()
    .min(16)
    .max(1_000_000)
    .default(4096)
    .describe('memory limit of a checker'),
});

/** The type of the settings in a `dsp.config.ts`: all are optional. */
export type SettingsInput = z.input<typeof configSchema>;

export type CompleteConfig = z.output<typeof configSchema>;

export type ConfigKey = keyof CompleteConfig;

export const configKeys = Object.keys(configSchema.shape) as readonly ConfigKey[];

/** The JSON schema of a configuration as users write it. */
export const jsonSchema = (): object => z.toJSONSchema(configSchema, { io: 'input' });
