/** Compares the value that a server reports for a setting with the one that it was given. */
import type { PassedSetting, SettingCheck } from '../core/model/read-back.ts';

/** A server may report `1MB` as `1048576`, or `on` as `pglz`. Neither proves a difference. */
export function checkReported(
  node: string,
  { name, value }: PassedSetting,
  reported: string | undefined,
): SettingCheck {
  if (reported === undefined) return { outcome: 'unknown' };
  const given = parsed(value);
  const actual = parsed(reported);
  if (given.kind !== actual.kind) return { outcome: 'unknown' };
  if (given.value === actual.value) return { outcome: 'applied' };
  // Two words may be synonyms.
  if (given.kind === 'word') return { outcome: 'unknown' };
  return { outcome: 'ignored', evidence: `${node} reports ${name} as ${reported}` };
}

/** What `report` captures in the first line that it matches. */
export function loggedValue(log: Iterable<string>, report: RegExp): string | undefined {
  for (const line of log) {
    const value = report.exec(line)?.[1];
    if (value !== undefined) return value;
  }
  return undefined;
}

interface ParsedValue {
  /** Only values of one kind can be compared. That of a number includes its unit. */
  readonly kind: string;
  readonly value: boolean | number | string;
}

function parsed(text: string): ParsedValue {
  const lower = text.trim().toLowerCase();
  if (/^(on|yes|true)$/.test(lower)) return { kind: 'switch', value: true };
  if (/^(off|no|false)$/.test(lower)) return { kind: 'switch', value: false };
  const [, amount, unit] = /^(-?\d+(?:\.\d+)?) ?([a-z]*)$/.exec(lower) ?? [];
  return amount === undefined
    ? { kind: 'word', value: lower }
    : { kind: `number ${unit}`, value: Number(amount) };
}
