/** Reads how a service starts. An unusable value is listed as ignored. */
import { fields } from '../../core/data/fields.ts';
import type { ServiceFields } from './fields.ts';
import { secondsOf } from './shutdown.ts';

export interface Lifecycle {
  readonly startPeriodSeconds: number | undefined;
}

export function lifecycleOf(service: ServiceFields): Lifecycle & { ignored: string[] } {
  const ignored: string[] = [];
  const duration = (key: string, value: unknown): number | undefined => {
    const seconds = typeof value === 'string' ? secondsOf(value) : undefined;
    if (value !== undefined && seconds === undefined) ignored.push(key);
    return seconds;
  };
  const period = fields(service.healthcheck)['start_period'];
  return { startPeriodSeconds: duration('healthcheck.start_period', period), ignored };
}
