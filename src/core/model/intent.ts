/** What a team declares about the effects of its requests (ADR 38). */

export const intentNames = ['required', 'optional', 'at-least-once', 'repaired-later'] as const;

/**
 * What a service promises about one effect of its requests.
 *
 * - `required`: it happens exactly once, together with the request's other effects.
 * - `optional`: it may be missing, and it may stay although the request fails.
 * - `at-least-once`: it may be repeated.
 * - `repaired-later`: a job that dsp does not wait for will complete it.
 */
export type EffectIntent = (typeof intentNames)[number];

/**
 * The `effects` of a configuration or workload. A key is a table (`audit`), a column
 * (`orders.status`), a call (`partner POST /track`), or the role of a mail server or cache.
 */
export type EffectIntents = Readonly<Record<string, EffectIntent | readonly EffectIntent[]>>;

/** Something that a request changes, named as in a declaration. */
export interface NamedEffect {
  /** A `role` is a mail server or a cache. A `message` is `role key`, an entry of a Redis queue. */
  readonly kind: 'table' | 'column' | 'call' | 'message' | 'role';
  readonly name: string;
}

/** A declaration that matches no effect. */
export interface UnusedIntent {
  readonly name: string;
  readonly nearest?: string;
}

/**
 * What the responses to a call show: that its receiver has `acted`, or nothing, which is `unclear`.
 * A call has no receipt if it is known to be safe, as with an idempotency key.
 */
export type CallReceipt = 'acted' | 'unclear';
