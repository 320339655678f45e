/**
 * What a request has done wrong, in the terms that `dsp explore` and the sweep share. Grades,
 * fingerprints and the proposed declarations all follow from these fields.
 */
import type { CallReceipt, NamedEffect } from '../../src/core/model/intent.ts';

export interface MissingEffect extends NamedEffect {
  /**
   * Present if the request wrote this column, but not its final value: a `word` such as `pending`,
   * or any `other` value.
   */
  readonly unfinished?: 'word' | 'other' | undefined;
  /** Its usual value is the current time. */
  readonly isStamp?: boolean | undefined;
}

export interface LeftEffect extends NamedEffect {
  /** Only for a call. */
  readonly receipt?: CallReceipt | undefined;
}

export interface RequestDamage {
  /** Whether the client got a response that reports success. */
  readonly isAcknowledged: boolean;
  /** That response was a 202. */
  readonly isDeferred?: boolean;
  readonly missing?: readonly MissingEffect[];
  /** The effects that it has had. */
  readonly left?: readonly NamedEffect[];
  readonly repeated?: readonly NamedEffect[];
  /** The caches that keep an old value. */
  readonly stale?: readonly NamedEffect[];
}

export const effectNames = (effects: readonly NamedEffect[]): string[] =>
  [...new Set(effects.map(({ name }) => name))].toSorted();

/** Whether the effect lies in another system, where no transaction can undo it. */
export const isOutsideEffect = ({ kind }: NamedEffect): boolean =>
  kind === 'call' || kind === 'role';

/** The end of a fingerprint: `by order; missing orders; left users.balance; not acknowledged`. */
export function scopeOf(guilty: readonly string[], damage: RequestDamage): string {
  const lists = (['missing', 'left', 'repeated'] as const).flatMap((part) =>
    damage[part]?.length ? `${part} ${effectNames(damage[part]).join(', ')}` : [],
  );
  const requests = [...new Set(guilty)].toSorted().join(' and ');
  const outcome = damage.isAcknowledged ? 'acknowledged' : 'not acknowledged';
  return [`by ${requests}`, ...lists, outcome].join('; ');
}
