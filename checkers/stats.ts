/**
 * The `stats` checker: every function that was tried succeeded at least once. It counts the
 * outcomes of each: ok, failed, and unknown.
 *
 * Stricter than `availability`, which requires one successful read and one successful change: here
 * a function that never succeeded leaves the verdict unknown, because everything that depends on it
 * was not tested.
 */
import { eachOperation } from '../src/core/history/operation.ts';
import { unknown, valid } from '../src/core/findings/verdict.ts';
import { countOutcomes } from './availability/counts.ts';
import type { NamedChecker } from './spec.ts';

export const stats: NamedChecker = {
  name: 'stats',
  description: 'every function that was tried succeeded at least once',
  spec: { checker: 'stats' },
  check({ history }) {
    const { all, byFunction } = countOutcomes(eachOperation(history));
    const neverSucceeded = [...byFunction].filter(([, { ok }]) => ok === 0).map(([f]) => f);
    const figures = Object.fromEntries(
      [...byFunction].flatMap(([f, { ok, fail, info }]) => [
        [`ok: ${f}`, ok],
        [`fail: ${f}`, fail],
        [`info: ${f}`, info],
      ]),
    );
    const counts = [...byFunction].map(([f, { ok, fail, info }]) => `${f} ${ok}/${fail}/${info}`);
    const summaryOf = (): string => {
      if (all.ok === 0) return 'no operation succeeded';
      if (neverSucceeded.length > 0) return `no ${neverSucceeded.join(' and no ')} succeeded`;
      return `ok/fail/info: ${counts.join(', ')}`;
    };
    return {
      checker: 'stats',
      verdict: all.ok === 0 || neverSucceeded.length > 0 ? unknown('vacuous') : valid,
      summary: summaryOf(),
      findings: [],
      figures,
    };
  },
};
