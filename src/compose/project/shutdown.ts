/** Reads `stop_signal` and `stop_grace_period`. An unusable value is listed as ignored. */
import { stopSignalNamed } from '../../core/faults/stop-signal.ts';
import type { ServiceFields } from './fields.ts';

export function shutdownOf({ stop_signal: signal, stop_grace_period: period }: ServiceFields) {
  const stopSignal = stopSignalNamed(signal ?? '');
  const stopGraceSeconds = parseComposeDuration(period ?? '');
  const ignored = [
    ...(signal && stopSignal === undefined ? ['stop_signal'] : []),
    ...(period && stopGraceSeconds === undefined ? ['stop_grace_period'] : []),
  ];
  return { stopSignal, stopGraceSeconds, ignored };
}

const unitSeconds: Readonly<Record<string, number>> = { us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600 };

/** Parses a duration such as `1m30s` into seconds. Undefined if it is invalid. */
export function parseComposeDuration(duration: string): number | undefined {
  const parts = [...duration.matchAll(/(\d+(?:\.\d+)?)(us|ms|s|m|h)/gy)];
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== duration) return undefined;
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * unitSeconds[unit!]!, 0);
}
