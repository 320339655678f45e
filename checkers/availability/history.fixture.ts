/** Builds small histories of a run, and judges their availability. */
import type { Entry } from '../../src/core/history/entry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { type CheckResult, describeVerdict } from '../../src/core/findings/verdict.ts';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { availability } from './checker.ts';

type Groups = readonly (readonly RecordedEntry[])[];

export const check = async (...groups: Groups): Promise<CheckResult> =>
  checkHistory(availability, groups.flat());

export const verdict = async (...groups: Groups): Promise<string> =>
  describeVerdict((await check(...groups)).verdict);

export const phase = (f: string, value: unknown = null): RecordedEntry[] => [
  { process: 'phase', type: 'info', f, value },
];

export const client = (
  process: number,
  f: string,
  type: Entry['type'],
  error?: string,
): RecordedEntry[] => [
  { process, type: 'invoke', f, value: 1 },
  { process, type, f, value: 1, ...(error === undefined ? {} : { error }) },
];

export const nemesis = (
  f: 'start' | 'stop',
  type: Entry['type'],
  value: unknown = null,
): RecordedEntry[] => [
  { process: 'nemesis:kill', type: 'invoke', f, value: null },
  { process: 'nemesis:kill', type, f, value },
];

export const at = (node: string, entries: readonly RecordedEntry[]): RecordedEntry[] =>
  entries.map((entry) => ({ ...entry, node: node as NodeId }));

export const times = (count: number, entries: readonly RecordedEntry[]): RecordedEntry[] =>
  Array.from({ length: count }, () => entries).flat();
