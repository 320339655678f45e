/** Why a difference in a service's effects is not a violation, as evidence for `gradeOf`. */
import { type Grade, gradeOf, type Harm } from '../../src/core/findings/grades.ts';

export interface EffectCaveat {
  readonly kind: 'harmless' | 'in-doubt' | 'declared';
  /** Ends the finding's summary. */
  readonly reason: string;
}

/** The evidence shows no harm. That includes work that is on record, which is late but not lost. */
export const harmless = (reason: string): EffectCaveat => ({ kind: 'harmless', reason });

/** The evidence fits both a correct service and a broken one. */
export const inDoubt = (reason: string): EffectCaveat => ({ kind: 'in-doubt', reason });

export const byDeclaration = (reason: string): EffectCaveat => ({ kind: 'declared', reason });

export const gradeWith = (harm: Harm | 'none', caveat: EffectCaveat | undefined): Grade =>
  gradeOf({
    harm: caveat?.kind === 'harmless' ? 'none' : harm,
    isInDoubt: caveat?.kind === 'in-doubt',
    isDeclared: caveat?.kind === 'declared',
  });

/** Whether a difference with this caveat keeps the run from being valid. */
export const preventsPass = (caveat: EffectCaveat | undefined): boolean =>
  caveat === undefined || caveat.kind === 'in-doubt';
