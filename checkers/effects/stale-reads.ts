/**
 * The rules about reads that miss an acknowledged write.
 *
 * An action that reads its own row back must not get a 404. And a reading action that usually shows
 * the id of the last write to its key must show it again within the recovery bound.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { ServersRead } from '../../src/core/model/effects.ts';
import { hasMethod, replyIn } from '../../src/core/history/request-line.ts';
import { type EffectCaveat, harmless } from '../intent/caveats.ts';
import type { Flaw } from './flaw.ts';
import { sampleMin, writingRequests } from './usual.ts';
import { briefList } from './words.ts';

const sourceText = (source: ServersRead | undefined): string =>
  source?.servers.length ? `, read from ${briefList(source.servers)}` : '';

/**
 * `isStored` says whether the action's row exists now, which rules out that it was deleted or never
 * written.
 */
export function notReadBack(
  action: PerformedAction,
  source: ServersRead | undefined,
  isStored: boolean,
): Flaw | undefined {
  const request = action.requests.at(-1) ?? '';
  const isNotFound =
    action.outcome === 'info' && hasMethod(request, 'GET') && /^(404|410)$/.test(replyIn(request));
  const writes = writingRequests(action);
  // A 202 promises no effect yet.
  const isWritten =
    writes.length > 0 && writes.every((each) => /^(20[014]|30[23])$/.test(replyIn(each)));
  if (!isNotFound || !isWritten || !isStored) return undefined;
  return {
    type: 'write-not-read',
    actions: [action],
    text: `was acknowledged, and then got ${request}${sourceText(source)}`,
    subject: source?.servers.join(' ') ?? '',
    caveat: source?.namesOwnRow
      ? undefined
      : harmless("the request does not name the action's row"),
    mayHeal: false,
  };
}

/** A read, and the last write to its key that was acknowledged before it began. */
export interface ReadAfterWrite {
  readonly read: PerformedAction;
  readonly write: PerformedAction;
  /** `older` shows an earlier write instead. `unrelated` shows no write of the key at all. */
  readonly shows: 'current' | 'older' | 'unrelated';
  /** How many writes of the key it shows. */
  readonly shownCount: number;
}

export const isReading = (action: PerformedAction): boolean =>
  action.outcome === 'ok' && action.requests.length > 0 && writingRequests(action).length === 0;

/** Compares reads with the writes of their keys. `all` is in invocation order. */
export function readsAfterWrites(
  reads: readonly PerformedAction[],
  all: readonly PerformedAction[],
): ReadAfterWrite[] {
  if (reads.length === 0) return [];
  const writes = all.filter(
    (action) => action.outcome !== 'fail' && writingRequests(action).length > 0,
  );
  const writesByKey = Map.groupBy(writes, ({ key }) => key);
  const writeById = new Map(writes.map((write) => [write.id, write]));
  return reads.flatMap((read) => {
    const ofKey = writesByKey.get(read.key) ?? [];
    const end = firstWhere(0, ofKey.length, (index) => ofKey[index]!.callNs > read.returnNs);
    const recent = ofKey.slice(Math.max(0, end - recentWritesMax), end);
    const write = recent.findLast(
      ({ outcome, returnNs }) => outcome === 'ok' && returnNs < read.callNs,
    );
    if (write === undefined) return [];
    const mayBeLater = ({ outcome, returnNs }: PerformedAction): boolean =>
      outcome !== 'ok' || returnNs >= write.callNs;
    // Another kind of write, such as one that empties a cart, may have removed the id.
    if (recent.some((other) => other.action !== write.action && mayBeLater(other))) return [];
    const shown = numbersIn(read.result)
      .flatMap((number) => writeById.get(number) ?? [])
      .filter(({ key, action }) => key === read.key && action === write.action);
    // A list may hold an old write of unknown outcome, so only a single value is excused by one.
    const isCurrent = shown.some((each) =>
      shown.length === 1 ? mayBeLater(each) : each.returnNs >= write.callNs,
    );
    const shows = isCurrent ? 'current' : shown.length > 0 ? 'older' : 'unrelated';
    return { read, write, shows, shownCount: shown.length } as const;
  });
}

/** No more writes than this overlap, because a sweep has a limited number of clients. */
const recentWritesMax = 64;

const numbersIn = (result: unknown): number[] => [
  ...new Set((JSON.stringify(result ?? null).match(/\d+/g) ?? []).map(Number)),
];

export const pairOf = ({ read, write }: ReadAfterWrite): string => `${read.action} ${write.action}`;

const currentShareMin = 0.9;

/** The pairs of a reading and a writing action in which the read usually shows the last write. */
export function usuallyCurrent(calm: readonly ReadAfterWrite[]): Set<string> {
  const pairs = [...Map.groupBy(calm, pairOf)].filter(([, reads]) => {
    const current = reads.filter(({ shows }) => shows === 'current');
    return reads.length >= sampleMin && current.length >= currentShareMin * reads.length;
  });
  return new Set(pairs.map(([pair]) => pair));
}

export const staleRead = (
  { read, write }: ReadAfterWrite,
  source: ServersRead | undefined,
  caveat: EffectCaveat | undefined,
): Flaw => ({
  type: 'write-not-read',
  actions: [read, write],
  text: `does not show the acknowledged ${write.action} ${write.id}${sourceText(source)}`,
  subject: write.action,
  caveat,
  mayHeal: caveat === undefined,
});
