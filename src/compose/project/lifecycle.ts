/** Reads a service's start period and restart policy. An unusable value is listed as ignored. */
import { fields } from '../../core/data/fields.ts';
import { present } from '../../core/data/present.ts';
import type { RestartPolicy } from '../../core/seams/role.ts';
import type { ServiceFields } from './fields.ts';
import { parseComposeDuration } from './shutdown.ts';

export interface Lifecycle {
  /** The health check's `start_period`. */
  readonly startPeriodSeconds: number | undefined;
  readonly restart: RestartPolicy | undefined;
}

/**
 * Maps the values of `restart` and `restart_policy.condition` to dsp's conditions. Undefined means
 * that the service is never restarted.
 */
const conditions = new Map<unknown, RestartPolicy['condition'] | undefined>([
  ['always', 'always'],
  ['unless-stopped', 'always'],
  ['any', 'always'],
  ['on-failure', 'on-failure'],
  ...['no', 'none', '', false].map((never) => [never, undefined] as const),
]);

/** `ignored` in the result lists the keys that have no effect, for a note to the user. */
export function lifecycleOf(service: ServiceFields): Lifecycle & { ignored: string[] } {
  const ignored: string[] = [];
  // Parses a duration into seconds. If it is invalid, its key is added to `ignored`.
  const duration = (key: string, value: unknown): number | undefined => {
    const seconds = typeof value === 'string' ? parseComposeDuration(value) : undefined;
    if (value !== undefined && seconds === undefined) ignored.push(key);
    return seconds;
  };
  const [key, policy] = policyIn(service);
  const { condition: name = 'any', max_attempts = 0, delay, ...otherKeys } = policy;
  const attempts = typeof max_attempts === 'object' ? Number.NaN : Number(max_attempts);
  const isUsable = conditions.has(name) && Number.isSafeInteger(attempts) && attempts >= 0;
  // Of a usable policy only the unknown keys are ignored; an unusable one is ignored as a whole.
  ignored.push(...(isUsable ? Object.keys(otherKeys).map((other) => `${key}.${other}`) : [key]));
  const condition = isUsable ? conditions.get(name) : undefined;
  const limits = {
    // Zero attempts means that there is no limit.
    attemptsMax: attempts || undefined,
    delaySeconds: duration(`${key}.delay`, delay),
  };
  const period = fields(service.healthcheck)['start_period'];
  return {
    startPeriodSeconds: duration('healthcheck.start_period', period),
    restart: condition && { condition, ...present(limits) },
    ignored,
  };
}

/**
 * Returns the name of the key that sets the restart policy, and its value in the form of
 * `restart_policy`. `deploy.restart_policy` wins over `restart`, whose form is `on-failure:3`.
 */
function policyIn({ deploy, restart = 'no' }: ServiceFields): [string, Record<string, unknown>] {
  const policy = fields(deploy)['restart_policy'];
  if (policy !== undefined && policy !== null) return ['deploy.restart_policy', fields(policy)];
  const [condition, max_attempts] = typeof restart === 'string' ? restart.split(':') : [restart];
  return ['restart', { condition, max_attempts }];
}
