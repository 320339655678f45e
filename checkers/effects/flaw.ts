/** What the rules of the `effects` checker say about one action. */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { EffectCaveat } from '../intent/caveats.ts';
import type { RequestDamage } from '../intent/damage.ts';

export interface Flaw {
  readonly type:
    | 'half-done'
    | 'acknowledged-but-lost'
    | 'took-effect-twice'
    | 'write-not-read'
    | 'overwritten-under-lease';
  /** The action, and another one that is involved. */
  readonly actions: readonly [PerformedAction, ...PerformedAction[]];
  /** Completes a sentence that begins with the action: `has 2 rows in notices`. */
  readonly text: string;
  /** Equal for flaws that are counted together. It is the same in every run. */
  readonly subject: string;
  /** Why this is not a violation. */
  readonly caveat: EffectCaveat | undefined;
  /** What is missing, left or repeated, if the rule knows that. */
  readonly damage?: RequestDamage;
  /** Whether more time may repair it. */
  readonly mayHeal: boolean;
}
