/**
 * Grades effects that are missing, repeated or stale, for both `dsp explore` and the sweep (ADR
 * 38). Each tool supplies what it has observed. The result is undefined for what the team intends,
 * and otherwise a violation, unless it has a `caveat`: the reason why it is only a warning.
 */
import type { NamedEffect } from '../../src/core/model/intent.ts';
import { isOutsideEffect, type MissingEffect, type RequestDamage } from './damage.ts';
import type { Intents } from './intents.ts';

export interface Graded {
  /** Without the effects that the intents excuse. */
  readonly damage: RequestDamage;
  readonly caveat: string | undefined;
}

/** A request that has only some of its usual effects. */
export interface Shortfall<Missing extends MissingEffect> {
  readonly isAcknowledged: boolean;
  readonly missing: readonly Missing[];
  readonly left: readonly NamedEffect[];
  /** The status was 202. */
  readonly isDeferred: boolean;
  /** A worker has taken the job, and no poll can find it again. */
  readonly isAbandoned: boolean;
  /** The request's own writes are complete, and only its background work is missing. */
  readonly isCommitted?: boolean;
  /** The action is declared idempotent, so its clients send it again after an error. */
  readonly isResent: boolean;
  /** What sending it again did to the missing effects. Absent if that is unknown. */
  readonly retry?: 'completes' | 'changes-nothing' | 'repeats' | undefined;
  /** Why the observation is inconclusive, as when a job may still finish the work. */
  readonly uncertainty?: (missing: readonly Missing[]) => string | undefined;
  /** A sign that the service does without these effects on purpose. */
  readonly fallback?: (missing: readonly Missing[]) => string | undefined;
}

export function gradeShortfall<Missing extends MissingEffect>(
  shortfall: Shortfall<Missing>,
  intents: Intents,
): Graded | undefined {
  const { isAcknowledged, isResent, retry } = shortfall;
  // A log that makes the service skip the retry has cost the request its other effects.
  const required = intents.withoutOptional(shortfall.left);
  const left = required.length === 0 && retry === 'changes-nothing' ? shortfall.left : required;
  if (!isAcknowledged && (left.length === 0 || (isResent && retry === 'completes')))
    return undefined;
  const lacking = intents.withoutOptional(shortfall.missing);
  // A repair needs something to start from.
  const missing = left.length > 0 ? unrepaired(lacking, intents) : lacking;
  if (missing.length === 0) return undefined;
  const remaining = { ...shortfall, missing, left };
  const isInsistedOn = missing.some((effect) => intents.is(effect, 'required'));
  const harmless = isInsistedOn
    ? undefined
    : (shortfall.fallback?.(missing) ?? excuseOf(remaining));
  return {
    damage: { isAcknowledged, missing, left },
    caveat: shortfall.uncertainty?.(missing) ?? awaitedRetry(shortfall) ?? harmless,
  };
}

/**
 * A repair finds its work by a state such as `pending`, and then does all that is missing. An empty
 * column such as `sent_at` stands only for the calls that would have filled it.
 */
function unrepaired<T extends MissingEffect>(missing: readonly T[], intents: Intents): T[] {
  const repaired = missing.filter((effect) => intents.is(effect, 'repaired-later'));
  const isRepairedWith = (effect: T, { unfinished }: T): boolean =>
    unfinished === 'word' || (unfinished === 'other' && isOutsideEffect(effect));
  return missing
    .filter((effect) => !repaired.includes(effect))
    .filter(
      (effect) =>
        intents.is(effect, 'required') || !repaired.some((each) => isRepairedWith(effect, each)),
    );
}

type Observed = Omit<Shortfall<MissingEffect>, 'uncertainty' | 'fallback'>;

const awaitedRetry = ({ isAcknowledged, isResent, retry }: Observed): string | undefined =>
  !isAcknowledged && isResent && retry === undefined
    ? "the client's retry may finish it"
    : undefined;

/** The evidence of harmlessness, if there is any. */
function excuseOf(shortfall: Observed): string | undefined {
  const { isAcknowledged, isDeferred, isAbandoned, missing, left, retry } = shortfall;
  // A stamp whose absence lets the request take effect again, like `used_at`, is a state.
  if (left.length > 0 && retry !== 'repeats' && missing.every(({ isStamp }) => isStamp))
    return 'only a timestamp is missing';
  if (isAcknowledged)
    return isDeferred && !isAbandoned ? 'the status 202 promises no result yet' : undefined;
  const calls = left.filter(({ kind }) => kind === 'call');
  if (calls.length === left.length) return 'the call may change nothing';
  // Another system has acted, and the service does not know. No client is bound to try again.
  if (left.some(isOutsideEffect)) return undefined;
  if (retry === 'completes') return 'a retry by the client completes it';
  if (shortfall.isCommitted) return undefined;
  // A row that says "started" has no effect yet, and the client got no promise.
  const unfinished = missing.filter((effect) => effect.unfinished !== undefined);
  const isOnlyStarted = unfinished.length > 0 && left.length === 1;
  return isOnlyStarted || unfinished.length === missing.length
    ? 'its rows may only record an attempt'
    : undefined;
}

/** An effect that a request has had more often than usual. */
export interface Repetition {
  readonly effect: NamedEffect;
  readonly isAcknowledged: boolean;
  /** No fault has left the service unsure about the first: two workers or requests raced. */
  readonly isWithoutFault: boolean;
  /** It is a call, and each response named a new object. */
  readonly hasTwoResults: boolean;
  readonly uncertainty?: string | undefined;
}

export function gradeRepetition(repetition: Repetition, intents: Intents): Graded | undefined {
  const { effect, isAcknowledged, isWithoutFault, hasTwoResults, uncertainty } = repetition;
  const isRaceByAssumption = isWithoutFault && intents.isAssumed(effect);
  if (intents.is(effect, 'at-least-once') && !isRaceByAssumption) return undefined;
  const damage = { isAcknowledged, repeated: [effect] };
  const isHarmful =
    !isOutsideEffect(effect) || isWithoutFault || hasTwoResults || intents.is(effect, 'required');
  if (uncertainty !== undefined || isHarmful) return { damage, caveat: uncertainty };
  const isMail = effect.kind === 'role';
  const caveat = isMail
    ? 'a fault may legitimately repeat an email'
    : 'the receiver may ignore the second';
  return { damage, caveat };
}

/** A read that misses an acknowledged write. */
export interface Staleness {
  /** Present if the old value may come from entries of this cache that all expire. */
  readonly expiry: { readonly role: string; readonly seconds: number } | undefined;
  readonly isWithoutFault: boolean;
}

/** No declaration excuses an entry that never expires, because nothing would repair it. */
export function gradeStaleness(
  { expiry, isWithoutFault }: Staleness,
  intents: Intents,
): Graded | undefined {
  if (expiry === undefined) return { damage: { isAcknowledged: true }, caveat: undefined };
  const cache: NamedEffect = { kind: 'role', name: expiry.role };
  const declared = intents.declaredFor(cache);
  if (declared.includes('repaired-later') || declared.includes('optional')) return undefined;
  const isHarmful = isWithoutFault || declared.includes('required');
  return {
    damage: { isAcknowledged: true, stale: [cache] },
    caveat: isHarmful ? undefined : `the entry in ${cache.name} expires within ${expiry.seconds} s`,
  };
}
