/**
 * stats: every function that was tried succeeded at least once. It counts the outcomes of each: ok,
 * failed, and unknown.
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
    const never = [...byFunction].filter(([, { ok }]) => ok === 0).map(([f]) => f);
    const figures = Object.fromEntries(
      [...byFunction].flatMap(([f, { ok, fail, info }]) => [
        [`ok: ${f}`, ok],
        [`fail: ${f}`, fail],
        [`info: ${f}`, info],
      ]),
    );
    const counts = [...byFunction].map(([f, { ok, fail, info }]) => `${f} ${ok}/${fail}/${info}`);
    return {
      checker: 'stats',
      verdict: all.ok === 0 || never.length > 0 ? unknown('vacuous') : valid,
      summary:
        all.ok === 0
          ? 'no operation succeeded'
          : never.length > 0
            ? `no ${never.join(' and no ')} succeeded`
            : `ok/fail/info: ${counts.join(', ')}`,
      findings: [],
      figures,
    };
  },
};
