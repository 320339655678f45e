/**
 * Before 2.0.0, the mark `set-up` of a simulated run had the limits of its network only in a line
 * for the report: `none: simulated, latency 0.1–30 ms, sync 2 ms, 5 % slow, 90 losses an hour`.
 */
import { fields } from '../../core/data/fields.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import type { NetworkLimits } from '../../core/model/simulated-record.ts';

export function migrateSetUpMark(entry: Entry): Entry {
  if (entry.f !== 'set-up' || entry.process !== phaseProcess) return entry;
  const value = fields(entry.value);
  const line = value['toxiproxy'];
  if (typeof line !== 'string' || 'latencyMsMax' in value) return entry;
  const latencyMsMax = /latency [\d.]+–([\d.]+) ms/.exec(line)?.[1];
  if (latencyMsMax === undefined) return entry;
  const limits: NetworkLimits = {
    latencyMsMax: Number(latencyMsMax),
    hasSlowFrames: line.includes('% slow'),
    hasRandomResets: line.includes('losses an hour'),
  };
  return { ...entry, value: { ...value, ...limits } };
}
