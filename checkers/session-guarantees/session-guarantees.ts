/**
 * The `session-guarantees` checker: read-your-writes, monotonic reads, monotonic writes and
 * writes-follow-reads (Terry et al. 1994), for each register separately.
 *
 * A session is a process. All versions of a register have one total order, which was not recorded.
 * Each guarantee implies an order for some pairs: if a session read 5 and then 7, then 7 is not
 * older. So does every compare-and-set, regardless of the guarantees. If the pairs form a cycle, no
 * order of the versions explains the results. Violations that span registers are not detected (see
 * `causal`), nor is staleness that no session can notice.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import {
  atomOption,
  type RawCheckerOptions,
  readCheckerOptions,
  enumListOption,
} from '../claims/options.ts';
import { extendWithinBudget, type Meter } from '../meter.ts';
import { counted } from '../claims/shown.ts';
import type { Atom } from '../linearizability/models/values.ts';
import { noWriteToRead } from '../claims/vacuity.ts';
import { observesWrites, registerFunctions, registersOf } from '../registers/registers.ts';
import { brokenGuarantees } from './broken-guarantees.ts';
import { precedencesOf } from './precedences.ts';
import { type Guarantee, guarantees } from './guarantees.ts';

/**
 * `guarantees`: the claimed ones; all four if absent. `initial`: the initial value of every
 * register; null if absent.
 */
export function sessionGuaranteesFrom(options: RawCheckerOptions): Claim {
  const { guarantees: promised = guarantees, initial = null } = readCheckerOptions(
    'session-guarantees',
    options,
    { guarantees: enumListOption(guarantees), initial: atomOption },
  );
  return {
    name: 'session-guarantees',
    description: `each session keeps its guarantees: ${promised.join(', ')}`,
    reads: registerFunctions,
    objects: 'by-key',
    judge: (operations, meter) => judge(operations, initial, promised, meter),
    held: ({ observations = 0 }) =>
      `${counted(observations, 'observation')} keep ${promised.join(', ')}`,
  };
}

function judge(
  operations: readonly Operation[],
  initial: Atom,
  promised: readonly Guarantee[],
  meter: Meter,
): ClaimJudgement {
  const { steps, findings, ambiguous } = registersOf(operations, initial);
  const observations = steps.filter(({ observed }) => observed !== undefined).length;
  const figures = { observations, sessions: new Set(steps.map(({ session }) => session)).size };
  if (ambiguous.size > 0)
    return {
      findings,
      figures,
      vacuous: 'a value was written twice, so reads cannot be matched to writes',
    };
  if (observations === 0) return { findings, figures, vacuous: 'no read succeeded' };
  if (!observesWrites(steps)) return { findings, figures, vacuous: noWriteToRead };
  const all = extendWithinBudget(findings, () =>
    brokenGuarantees(precedencesOf(steps, initial, meter), promised, meter),
  );
  return { findings: all, figures };
}
