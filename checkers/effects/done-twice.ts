/**
 * The rule that an action has each effect once. Two entries count as one effect done twice only if
 * they differ in nothing but generated values. Queues may hold a job twice, so they are left out:
 * what their consumers do decides.
 */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import { type EffectCaveat, harmless, preventsPass } from '../intent/caveats.ts';
import { gradeRepetition, type Repetition } from '../intent/grades.ts';
import type { Intents } from '../intent/intents.ts';
import type { Flaw } from './flaw.ts';
import type { UsualAction, UsualEffect } from './usual.ts';
import { effectAt, effectPhrase } from './words.ts';

interface RepetitionContext {
  /** No fault has been injected yet. */
  readonly isCalm: boolean;
  /** The workload's `once` reads back how often the action took effect. */
  readonly hasOnce: boolean;
}

export function doneTwice(
  action: PerformedAction,
  { effects }: UsualAction,
  intents: Intents,
  { isCalm, hasOnce }: RepetitionContext,
): Flaw | undefined {
  // Beside a row of the service's own, `once` may count that row and miss a repeated call.
  const context = { isCalm, hasOnce: hasOnce && effects.length === 1 };
  const flaws = effects.flatMap((usual) => repetitionOf(action, usual, intents, context) ?? []);
  const certain = flaws.filter(({ caveat }) => caveat === undefined);
  if (certain.length < 2)
    return certain[0] ?? flaws.find(({ caveat }) => preventsPass(caveat)) ?? flaws[0];
  // The fingerprint names them all, so that accepting one does not hide another.
  const repeated = certain.flatMap(({ damage }) => damage!.repeated!);
  return { ...certain[0]!, damage: { ...certain[0]!.damage!, repeated } };
}

function repetitionOf(
  action: PerformedAction,
  usual: UsualEffect,
  intents: Intents,
  { isCalm, hasOnce }: RepetitionContext,
): Flaw | undefined {
  const { location } = usual;
  const effect = location.effects.get(action.id);
  if (!effect?.hasCopies || location.traits.isQueue || location.kind === 'message')
    return undefined;
  // If every action has its copies, they are a bug only if two nodes each made one, or if they
  // are mails. An order of two tickets has two equal rows too.
  const isWithoutFault = isCalm && (effect.hasTwoSenders === true || location.kind === 'mail');
  if (effect.count <= usual.count && !isWithoutFault) return undefined;
  const doubt = effect.hasUnclearResults && !hasOnce ? 'unclear' : undefined;
  const repetition: Repetition = {
    effect: effectAt(location),
    isAcknowledged: action.outcome === 'ok',
    isWithoutFault,
    receipt: effect.hasTwoResults ? 'acted' : doubt,
    uncertainty: uncertaintyOf(usual, isWithoutFault),
  };
  const graded = gradeRepetition(repetition, intents);
  const senders = effect.hasTwoSenders ? ', from two instances' : '';
  return (
    graded && {
      ...graded,
      type: 'took-effect-twice',
      actions: [action],
      text: `has ${effectPhrase(location, effect.count)}${senders}`,
      subject: location.label,
      mayHeal: false,
    }
  );
}

function uncertaintyOf(
  { location, isUniform }: UsualEffect,
  isWithoutFault: boolean,
): EffectCaveat | undefined {
  if (location.traits.isGuess) return harmless('no foreign key links them to the action');
  return isUniform || isWithoutFault ? undefined : harmless('their number varies without a fault');
}
