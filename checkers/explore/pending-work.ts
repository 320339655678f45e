/** Says whether a trial has left work on record, which may yet supply or correct an effect. */
import type { Observation, Statement, TableRoles } from '../../src/core/model/explore.ts';
import { isKeyValue } from '../../src/wire/protocols/registry.ts';
import { type EffectCaveat, harmless, inDoubt } from '../intent/caveats.ts';
import type { MaskedObservation, ReferenceBaseline } from './baseline.ts';
import { essential, type RowFact, subtractFacts } from './facts.ts';
import { bareName } from './names.ts';
import type { TrialEvidence } from './ruling.ts';

export const isIn = (
  { references }: ReferenceBaseline,
  part: keyof TableRoles,
  { table }: Pick<RowFact, 'table'>,
): boolean => references.tableRoles?.[part].includes(bareName(table)) === true;

/** Whether a poll may still find work: its tables hold something that no reference ends with. */
export function hasUnfinishedRows(baseline: ReferenceBaseline, run: MaskedObservation): boolean {
  const polled = essential(run.facts).filter((fact) => isIn(baseline, 'polled', fact));
  return baseline.expected.every(({ facts }) => subtractFacts(polled, facts).length > 0);
}

/** Whether a timer looks at the stored rows. It may repair them once they are old enough. */
export const isReadByTimer = (baseline: ReferenceBaseline, { facts }: MaskedObservation): boolean =>
  essential(facts).some((fact) => isIn(baseline, 'watched', fact));

/** Whether the command may hand a job to a queue in Redis. Libraries do that with a script. */
export const mayQueueJob = ({ protocol, text, isError, failure }: Statement): boolean =>
  isKeyValue(protocol) &&
  !isError &&
  failure !== 'cut' &&
  /^([LR]PUSH|XADD|ZADD|EVAL(SHA)?|FCALL) /i.test(text);

/** Whether the request has queued more than it does undisturbed, as to retry a failed call. */
export function hasQueuedRetry({ baseline, run }: TrialEvidence): boolean {
  const countIn = ({ statements }: Observation): number =>
    statements.filter((each) => each.actor !== undefined && mayQueueJob(each)).length;
  return baseline.references.alone[0]!.every((usual) => countIn(run) > countIn(usual));
}

/**
 * Undefined if the trial's rows are final. After a failure, dsp has looked for a trace of the work,
 * and found one. A race does not wait that long, so without a trace it has only stopped watching.
 */
export function pendingCaveat(evidence: TrialEvidence): EffectCaveat | undefined {
  const { baseline, disturbance, run, isFinal } = evidence;
  if (isFinal) return undefined;
  const isOnRecord =
    disturbance.kind !== 'race' ||
    hasUnfinishedRows(baseline, run) ||
    run.statements.some(mayQueueJob);
  return isOnRecord
    ? harmless('background work may still correct that')
    : inDoubt('its background work had not ended as usual');
}
