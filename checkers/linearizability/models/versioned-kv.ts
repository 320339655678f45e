/**
 * The key-value store of MIT 6.5840: every key has a version, 0 while it is absent. A put names the
 * version that it expects, and increments it. If a history has such operations, the checker uses
 * this model instead of `kv`.
 */
import { dataError } from '../../../src/core/errors.ts';
import type { HistoryEntries } from '../../../src/core/history/entry-columns.ts';
import { illegal, type Model } from '../model.ts';
import { unknownFunction } from './register.ts';
import { outcomeSuffix } from './values.ts';

/** A state is this pair as JSON. */
type Versioned = readonly [value: unknown, version: number];

export interface VersionedCall {
  readonly kind: 'get' | 'put';
  readonly value: unknown;
  /** Null for a get that did not record it. */
  readonly version: number | null;
  /** A put's response. With `ErrMaybe`, or none, it took effect if the version was right. */
  readonly response: unknown;
}

const functions = ['versioned-get', 'versioned-put'];

export const hasVersionedCalls = (history: HistoryEntries): boolean =>
  history.columns?.functions.some((f) => functions.includes(f)) ??
  history.entries.some(({ f }) => functions.includes(f));

export const versionedKv: Model<string, VersionedCall> = {
  name: 'versioned-kv',
  description: 'a key-value store whose puts name the version that they replace',
  functions,
  initial: JSON.stringify(['', 0]),
  call({ f, input, output, outcome }) {
    if (!functions.includes(f)) throw unknownFunction(versionedKv, f);
    const kind = f === 'versioned-get' ? 'get' : 'put';
    // A get without a result has no pair, and gets a placeholder.
    const pair = kind === 'put' ? input : outcome === 'ok' ? output : ['', null];
    const [value, version] = Array.isArray(pair) ? (pair as unknown[]) : [];
    if (!Number.isSafeInteger(version) && !(kind === 'get' && version === null))
      throw dataError(`the Version of a ${kind} is not a whole number`);
    return { kind, value, version: version as number | null, response: output };
  },
  step(state, { kind, value, version, response }) {
    const [, current] = JSON.parse(state) as Versioned;
    if (kind === 'get')
      return JSON.stringify([value, version ?? current]) === state ? state : illegal;
    // A put with the current version takes effect, so it cannot have been refused. One with another
    // version changes nothing: it cannot be `OK`, and `ErrNoKey` needs an absent key.
    if (version === current)
      return isRefusal(response) ? illegal : JSON.stringify([value, current + 1]);
    return response === 'OK' || (response === 'ErrNoKey' && current > 0) ? illegal : state;
  },
  readOnly: ({ kind, response }) => kind === 'get' || isRefusal(response),
  describeCall({ kind, value, version, response }, outcome) {
    if (kind === 'get')
      return `get → ${outcome === 'ok' ? describeVersioned(value, version) : '?'}`;
    const end = outcome === 'ok' ? `: ${String(response)}` : outcomeSuffix(outcome);
    return `put ${JSON.stringify(value)} over version ${version}${end}`;
  },
  describeState: (state) => describeVersioned(...(JSON.parse(state) as Versioned)),
};

const isRefusal = (response: unknown): boolean =>
  response === 'ErrVersion' || response === 'ErrNoKey';

const describeVersioned = (value: unknown, version: number | null): string =>
  `${JSON.stringify(value)}${version === null ? '' : ` in version ${version}`}`;
