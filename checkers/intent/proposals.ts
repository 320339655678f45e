/** Writes the declarations that would make a finding intended, as lines to paste. */
import type { EffectIntent, NamedEffect } from '../../src/core/model/intent.ts';
import { isOutsideEffect, type RequestDamage } from './damage.ts';
import type { Intents } from './intents.ts';

type Proposal = readonly [effects: readonly NamedEffect[], intent: EffectIntent, condition: string];

/**
 * Returns alternatives, the likeliest first. `dispensable` names what the service has been seen to
 * succeed without. If that is all that is missing, the rest is the request's purpose.
 */
export function proposedLines(
  damage: RequestDamage,
  intents: Intents,
  dispensable: ReadonlySet<string>,
): string[] {
  const isOpen = (effect: NamedEffect, intent: EffectIntent): boolean =>
    !intents.is(effect, 'required') && !intents.declaredFor(effect).includes(intent);
  return proposalsFor(damage, intents, dispensable)
    .filter(([all, intent]) => all.length > 0 && all.every((effect) => isOpen(effect, intent)))
    .map(([effects, intent, condition]) => {
      const entries = effects.map(
        (each) => [each.name, [...intents.declaredFor(each), intent]] as const,
      );
      return `${declarationOf(new Map(entries))}, // if ${condition}`;
    });
}

function proposalsFor(
  damage: RequestDamage,
  { usual }: Intents,
  dispensable: ReadonlySet<string>,
): Proposal[] {
  const { isAcknowledged, missing = [], left = [], repeated = [], stale = [] } = damage;
  // The only row that a request writes is its purpose.
  if (repeated.length > 0 && (usual.length > repeated.length || repeated.every(isOutsideEffect)))
    return [[repeated, 'at-least-once', 'a repetition does no harm']];
  if (stale.length > 0) return [[stale, 'repaired-later', 'it may be stale until it expires']];
  const ofLeft: Proposal = [left, 'optional', 'it may stay although the request fails'];
  if (missing.length === 0) return isAcknowledged ? [] : [ofLeft];
  // A success that has had no effect at all is nothing that a team intends, unless it was a 202.
  if (left.length === 0)
    return damage.isDeferred ? [[missing, 'optional', 'accepted work may be dropped']] : [];
  // No repair can start from a call of which the service has no record.
  if (!isAcknowledged && left.every(isOutsideEffect)) return [ofLeft];
  const state = missing.find(({ unfinished }) => unfinished === 'word');
  if (state) return [[[state], 'repaired-later', 'a job finds and finishes such rows']];
  const repair: Proposal = [missing, 'repaired-later', 'a job supplies it later'];
  // A row that says "not processed yet" is a promise to write the others.
  const isPromised =
    missing.some(({ unfinished }) => unfinished) &&
    missing.some((each) => !each.unfinished && !isOutsideEffect(each));
  const ofMissing: Proposal[] = isPromised
    ? [repair]
    : [[missing, 'optional', 'the request may not need it'], repair];
  const isSideEffectMissing =
    isAcknowledged ||
    missing.every((each) => isOutsideEffect(each) || each.unfinished || dispensable.has(each.name));
  if (isSideEffectMissing) return ofMissing;
  if (left.every(({ name }) => dispensable.has(name))) return [ofLeft];
  // To make most of a request optional would leave little to test.
  return missing.length > left.length ? [ofLeft, repair] : [ofLeft, ...ofMissing];
}

/** `effects: { audit: 'optional' }`. */
export function declarationOf(intents: ReadonlyMap<string, readonly EffectIntent[]>): string {
  const entries = Array.from(intents, ([name, all]) => {
    const key = /^[a-z]\w*$/i.test(name) ? name : stringLiteral(name);
    const values = all.map(stringLiteral).join(', ');
    return `${key}: ${all.length > 1 ? `[${values}]` : values}`;
  });
  return `effects: { ${entries.toSorted().join(', ')} }`;
}

const stringLiteral = (text: string): string =>
  `'${JSON.stringify(text)
    .slice(1, -1)
    .replaceAll("'", String.raw`\'`)}'`;

/** The names of what acknowledged requests have lacked, although they had other effects. */
export const dispensableIn = (all: readonly (RequestDamage | undefined)[]): Set<string> =>
  new Set(
    all
      .flatMap(
        (damage) => (damage?.isAcknowledged && damage.left?.length ? damage.missing : []) ?? [],
      )
      .map(({ name }) => name),
  );
