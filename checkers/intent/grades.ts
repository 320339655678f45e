/**
 * Weighs effects that are missing, repeated or stale, for both `dsp explore` and the sweep (ADR
 * 38). Each tool supplies what it has observed. The result is undefined for what the team intends,
 * and otherwise the damage, with a `caveat` if the evidence does not prove harm.
 */
import type { CallReceipt, NamedEffect } from '../../src/core/model/intent.ts';
import { type EffectCaveat, harmless, inDoubt } from './caveats.ts';
import {
  isOutsideEffect,
  type LeftEffect,
  type MissingEffect,
  type RequestDamage,
} from './damage.ts';
import type { Intents } from './intents.ts';

export interface Graded {
  /** Without the effects that the intents excuse. */
  readonly damage: RequestDamage;
  readonly caveat: EffectCaveat | undefined;
}

/** A request that has only some of its usual effects. */
export interface Shortfall<Missing extends MissingEffect> {
  readonly isAcknowledged: boolean;
  readonly missing: readonly Missing[];
  readonly left: readonly LeftEffect[];
  /** The status was 202. */
  readonly isDeferred: boolean;
  /** The request's own writes are complete, and only its background work is missing. */
  readonly isCommitted?: boolean;
  /** The action is declared idempotent, so its clients send it again after an error. */
  readonly isResent: boolean;
  /** What sending it again did to the missing effects. Absent if that is unknown. */
  readonly retry?: 'completes' | 'changes-nothing' | 'repeats' | undefined;
  /** Why the observation is inconclusive, as when a job may still finish the work. */
  readonly uncertainty?: (missing: readonly Missing[]) => EffectCaveat | undefined;
  /** A sign that the service does without these effects on purpose. */
  readonly fallback?: (missing: readonly Missing[]) => EffectCaveat | undefined;
}

export function gradeShortfall<Missing extends MissingEffect>(
  shortfall: Shortfall<Missing>,
  intents: Intents,
): Graded | undefined {
  const { isAcknowledged, isDeferred, isResent, retry } = shortfall;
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
  const isInsistedOn = [...missing, ...(isAcknowledged ? [] : left.filter(isOutsideEffect))].some(
    (effect) => intents.is(effect, 'required'),
  );
  const excuse = isInsistedOn ? undefined : (shortfall.fallback?.(missing) ?? excuseOf(remaining));
  return {
    damage: { isAcknowledged, isDeferred, missing, left },
    caveat: shortfall.uncertainty?.(missing) ?? awaitedRetry(shortfall) ?? excuse,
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

const awaitedRetry = ({ isAcknowledged, isResent, retry }: Observed): EffectCaveat | undefined =>
  !isAcknowledged && isResent && retry === undefined
    ? harmless("the client's retry may finish it")
    : undefined;

function excuseOf(shortfall: Observed): EffectCaveat | undefined {
  const { isAcknowledged, missing, left, retry } = shortfall;
  // A stamp whose absence lets the request take effect again, like `used_at`, is a state.
  if (left.length > 0 && retry !== 'repeats' && missing.every(({ isStamp }) => isStamp))
    return harmless('only a timestamp is missing');
  if (isAcknowledged) return undefined;
  if (left.every(({ kind }) => kind === 'call')) return excuseOfCalls(left);
  // Another system has acted, and the service does not know. No client is bound to try again.
  if (left.some(isOutsideEffect)) return undefined;
  if (retry === 'completes') return harmless('a retry by the client completes it');
  // A row that blocks the retry is more than the record of an attempt.
  if (shortfall.isCommitted || retry === 'changes-nothing') return undefined;
  // A row that says "started" has no effect yet, and the client got no promise.
  const unfinished = missing.filter((effect) => effect.unfinished !== undefined);
  const isOnlyStarted = unfinished.length > 0 && left.length === 1;
  return isOnlyStarted || unfinished.length === missing.length
    ? harmless('its rows may only record an attempt')
    : undefined;
}

/** The request has failed, and has left nothing but these calls. */
function excuseOfCalls(calls: readonly LeftEffect[]): EffectCaveat | undefined {
  const receipts = new Set(calls.map(({ receipt }) => receipt));
  if (receipts.has('acted')) return undefined;
  return receipts.has('unclear')
    ? inDoubt('the response does not show whether the call has changed anything')
    : harmless('the client can safely repeat the call');
}

/** An effect that a request has had more often than usual. */
export interface Repetition {
  readonly effect: NamedEffect;
  readonly isAcknowledged: boolean;
  /** No fault has left the service unsure about the first: two workers or requests raced. */
  readonly isWithoutFault: boolean;
  /** For a call, whether the receiver has acted again. */
  readonly receipt?: CallReceipt | undefined;
  readonly uncertainty?: EffectCaveat | undefined;
}

export function gradeRepetition(repetition: Repetition, intents: Intents): Graded | undefined {
  const { effect, isAcknowledged, isWithoutFault, receipt, uncertainty } = repetition;
  const isRaceByAssumption = isWithoutFault && intents.isAssumed(effect);
  if (intents.is(effect, 'at-least-once') && !isRaceByAssumption) return undefined;
  const damage = { isAcknowledged, repeated: [effect] };
  const isHarmful =
    !isOutsideEffect(effect) ||
    isWithoutFault ||
    receipt === 'acted' ||
    intents.is(effect, 'required');
  if (uncertainty !== undefined || isHarmful) return { damage, caveat: uncertainty };
  // SMTP has no idempotency key, so a sender that never repeats a mail must lose some.
  if (effect.kind === 'role')
    return { damage, caveat: harmless('a fault may legitimately repeat an email') };
  const caveat =
    receipt === 'unclear'
      ? inDoubt('the responses do not show whether the receiver has ignored the second')
      : harmless('the receiver may ignore the second');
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
    caveat: isHarmful
      ? undefined
      : harmless(`the entry in ${cache.name} expires within ${expiry.seconds} s`),
  };
}
