/**
 * The rule that an action has each effect once. Two entries count as one effect done twice only if
 * they differ in nothing but generated values. Queues may hold a job twice, so they are left out:
 * what their consumers do decides.
 */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { RecordedEffect } from '../../src/core/model/effects.ts';
import type { Flaw } from './flaw.ts';
import type { UsualAction, UsualEffect } from './usual.ts';
import { effectPhrase } from './words.ts';

/** `isCalm` means that no fault has been injected yet. */
export function doneTwice(
  action: PerformedAction,
  { effects }: UsualAction,
  isCalm: boolean,
): Flaw | undefined {
  let guess: Flaw | undefined;
  for (const usual of effects) {
    const { location } = usual;
    const effect = location.effects.get(action.id);
    if (!effect?.hasCopies || location.traits.isQueue || location.kind === 'message') continue;
    // If every action has its copies, they are a bug only if two nodes each made one, or if they
    // are mails. An order of two tickets has two equal rows too.
    const isAlwaysWrong = effect.hasTwoSenders === true || location.kind === 'mail';
    if (effect.count <= usual.count && !(isCalm && isAlwaysWrong)) continue;
    const senders = effect.hasTwoSenders ? ', from two instances' : '';
    const flaw: Flaw = {
      type: 'took-effect-twice',
      actions: [action],
      text: `has ${effectPhrase(location, effect.count)}${senders}`,
      subject: location.label,
      caveat: caveatFor(effect, usual, isCalm),
      mayHeal: false,
    };
    if (flaw.caveat === undefined) return flaw;
    guess ??= flaw;
  }
  return guess;
}

function caveatFor(
  effect: RecordedEffect,
  { location, isUniform }: UsualEffect,
  isCalm: boolean,
): string | undefined {
  if (location.traits.isGuess) return 'no foreign key links them to the action';
  if (location.kind === 'mail') return isCalm ? undefined : 'a fault may rightly repeat a mail';
  if (isCalm && effect.hasTwoSenders) return undefined;
  if (!isUniform) return 'their number varies without a fault';
  if (location.kind !== 'call' || effect.hasTwoResults) return undefined;
  return 'the receiver may ignore the second';
}
