/**
 * Excuses what a race of a job against a request shares with the deferred order, in which the job
 * starts only after both responses. The serial orders let each job finish before the next request,
 * which no queue promises: a `cancel` that they refuse may rightly succeed while the job waits.
 */
import { harmless, inDoubt } from '../intent/caveats.ts';
import type { MaskedObservation } from './baseline.ts';
import { livenessTypes } from './common-rules.ts';
import { subtractFacts } from './facts.ts';
import { type Ruling, withCaveat } from './ruling.ts';

/** These are wrong in any order. */
const absoluteTypes = new Set(['broken-check', 'assertion', ...livenessTypes]);
/** If the deferred order has these too, the service may depend on prompt workers. */
const suspiciousTypes = new Set(['lost-update', 'wrong-value', 'duplicate-rows']);

interface Judged {
  readonly run: MaskedObservation;
  readonly rulings: readonly Ruling[];
}

/** Without a deferred execution, no difference in the data is proof of a bug. */
export function withoutDeferredEffects(race: Judged, deferred: Judged | undefined): Ruling[] {
  return race.rulings.flatMap((found): Ruling[] => {
    if (absoluteTypes.has(found.type)) return [found];
    if (deferred === undefined)
      return [withCaveat(found, inDoubt('dsp could not try a late start of the job'))];
    const factsIn = ({ run }: Judged) =>
      run.facts.filter(({ name, table }) => name === found.title || table === found.title);
    const [raced, usual] = [factsIn(race), factsIn(deferred)];
    const isShared =
      deferred.rulings.some(({ type, title }) => type === found.type && title === found.title) &&
      raced.length === usual.length &&
      subtractFacts(raced, usual).length === 0;
    if (!isShared) return [found];
    const caveat = harmless('a job that starts late ends like that too');
    return suspiciousTypes.has(found.type) ? [withCaveat(found, caveat)] : [];
  });
}
