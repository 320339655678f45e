/**
 * Excuses what a race of a job against a request shares with the deferred order, in which the job
 * starts only after both responses. The serial orders let each job finish before the next request,
 * which no queue promises: a `cancel` that they refuse may rightly succeed while the job waits.
 */
import type { MaskedObservation } from './baseline.ts';
import { livenessTypes } from './common-rules.ts';
import { subtractFacts } from './facts.ts';
import type { Ruling } from './ruling.ts';

/** These are wrong in any order. */
const absoluteTypes = new Set(['broken-check', 'assertion', ...livenessTypes]);
/** If the deferred order has these too, the service may depend on prompt workers. */
const suspiciousTypes = new Set(['lost-update', 'wrong-value', 'duplicate-rows']);

interface Judged {
  readonly run: MaskedObservation;
  readonly rulings: readonly Ruling[];
}

/** Without a deferred execution, no difference in the data is more than a warning. */
export function withoutDeferredEffects(race: Judged, deferred: Judged | undefined): Ruling[] {
  return race.rulings.flatMap((found): Ruling[] => {
    const warning: Ruling = Object.assign({}, found, { grade: 'warning' as const });
    if (absoluteTypes.has(found.type)) return [found];
    if (deferred === undefined) return [warning];
    const factsIn = ({ run }: Judged) =>
      run.facts.filter(({ name, table }) => name === found.title || table === found.title);
    const [raced, usual] = [factsIn(race), factsIn(deferred)];
    const isShared =
      deferred.rulings.some(({ type, title }) => type === found.type && title === found.title) &&
      raced.length === usual.length &&
      subtractFacts(raced, usual).length === 0;
    if (!isShared) return [found];
    return suspiciousTypes.has(found.type) ? [warning] : [];
  });
}
