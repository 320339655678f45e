/**
 * Converts a complete configuration into settings. These have the plan's field names and concrete
 * values: the seed is drawn, and `2n` is a number. They may still name a system or nemesis that
 * does not exist; `makePlan` in `src/run/plan/plan.ts` checks that.
 */
import { randomInt } from 'node:crypto';
import type { SettingSources, Plan } from '../core/model/plan.ts';
import type { CompleteConfig } from './schema.ts';

/** Everything that one run depends on: a plan that is not validated yet. */
export type Settings = Omit<
  Plan,
  'format' | 'version' | 'rules' | 'leaderFirst' | 'invariants' | 'patterns' | 'checks' | 'schedule'
>;

/** `none` in a list with other nemeses is ignored. */
export function settingsFromConfig(config: CompleteConfig, given?: SettingSources): Settings {
  return {
    system: config.system,
    workload: config.workload,
    nemeses: config.nemesis.filter((family) => family !== 'none'),
    runtime: config.runtime,
    nodes: config.nodes,
    concurrency: threads(config.concurrency, config.nodes),
    rateOpsPerSec: config.rate === 'max' ? 0 : config.rate,
    timeLimitSeconds: config.timeLimit,
    seed: config.seed ?? freshSeed(),
    bugs: config.bug,
    options: config.option,
    stability: { faultSeconds: config.faultSeconds, calmSeconds: config.calmSeconds },
    operationTimeoutMs: config.operationTimeoutMs,
    readyTimeoutMs: config.readyTimeoutMs,
    statusTimeoutMs: config.statusTimeoutMs,
    recoveryBoundSeconds: config.recoveryBoundSeconds,
    quietSeconds: config.quietSeconds,
    checkBudgetSeconds: config.checkBudgetSeconds ?? checkSecondsOf(config.timeLimit),
    checkMemoryMegabytes: config.checkMemoryMegabytes,
    toxiproxy: config.toxiproxy,
    ...(config.network === 'auto' ? {} : { network: config.network }),
    images: config.image,
    ...(given === undefined || isEmpty(given) ? {} : { given }),
  };
}

/** The default time limit of a checker: the duration of the load, but at least a minute. */
export const checkSecondsOf = (loadSeconds: number): number => Math.max(60, loadSeconds);

const isEmpty = ({ config, pattern, settings }: SettingSources): boolean =>
  config === undefined && pattern === undefined && settings.length === 0;

/**
 * The seed of the `ordinal`-th run of `--repeat`, counted from 1. The first run uses the given
 * seed.
 */
export function seedOfRun(seed: string, ordinal: number): string {
  if (ordinal === 1) return seed;
  return /^\d{1,15}$/.test(seed) ? String(Number(seed) + ordinal - 1) : `${seed}-${ordinal}`;
}

/** `2n` means twice the number of nodes. */
function threads(concurrency: number | string, nodes: number): number {
  return typeof concurrency === 'number' ? concurrency : Number(concurrency.slice(0, -1)) * nodes;
}

/**
 * The only random value that does not depend on a seed, because it is the seed. Short enough to
 * type.
 */
const freshSeed = (): string => String(randomInt(1_000_000_000));
