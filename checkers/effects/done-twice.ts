/**
 * The rule that an action has each effect once. Two entries count as one effect done twice only if
 * they differ in nothing but generated values. Queues may hold a job twice, so they are left out:
 * what their consumers do decides.
 */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { Effect } from '../../src/core/model/effects.ts';
import type { Flaw } from './flaw.ts';
import type { UsualAction, UsualEffect } from './usual.ts';
import { effectText } from './words.ts';

/** `isCalm` means that no fault has been injected yet. */
export function doneTwice(
  action: PerformedAction,
  { effects }: UsualAction,
  isCalm: boolean,
): Flaw | undefined {
  let guess: Flaw | undefined;
  for (const usual of effects) {
    const { place } = usual;
    const effect = place.effects.get(action.id);
    if (!effect?.hasCopies || place.traits.isQueue || place.kind === 'message') continue;
    // If every action has its copies, they are a bug only if two nodes each made one, or if they
    // are mails. An order of two tickets has two equal rows too.
    const isAlwaysWrong = effect.hasTwoSenders === true || place.kind === 'mail';
    if (effect.count <= usual.count && !(isCalm && isAlwaysWrong)) continue;
    const senders = effect.hasTwoSenders ? ', from two instances' : '';
    const flaw: Flaw = {
      type: 'took-effect-twice',
      actions: [action],
      text: `has ${effectText(place, effect.count)}${senders}`,
      subject: place.label,
      doubt: doubtAbout(effect, usual, isCalm),
      mayHeal: false,
    };
    if (flaw.doubt === undefined) return flaw;
    guess ??= flaw;
  }
  return guess;
}

function doubtAbout(
  effect: Effect,
  { place, isUniform }: UsualEffect,
  isCalm: boolean,
): string | undefined {
  if (place.traits.isGuess) return 'no foreign key links them to the action';
  if (place.kind === 'mail') return isCalm ? undefined : 'a fault may rightly repeat a mail';
  if (isCalm && effect.hasTwoSenders) return undefined;
  if (!isUniform) return 'their number varies without a fault';
  if (place.kind !== 'call' || effect.hasTwoResults) return undefined;
  return 'the receiver may ignore the second';
}
