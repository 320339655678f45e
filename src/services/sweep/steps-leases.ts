/** Decides how long the step `lease` of a sweep holds an owner, from the leases on a link. */
import type { LeaseUse } from '../../core/seams/activity.ts';
import type { TimedFault } from '../../sweep/timed-fault.ts';

/** A longer lease would add too much to the time of a sweep. */
const leaseSecondsMax = 15;
/** For an owner to be found before the lease begins to run out, and for its successor's work. */
const marginSeconds = 1.5;

export interface LeasePlan {
  readonly fault: TimedFault;
  /** Why the step runs only if `sweep.only` names it. */
  readonly whyOptional: string | undefined;
}

/** The step outlasts all leases within the limit, or else the shortest. `leases` is not empty. */
export function leasePlanOf(leases: readonly LeaseUse[]): LeasePlan {
  const shared = leases.filter(({ isShared }) => isShared);
  const durationsMs = (shared.length > 0 ? shared : leases).map(({ ms }) => ms);
  const shortMs = durationsMs.filter((ms) => ms <= leaseSecondsMax * 1000);
  const leaseMsMax = shortMs.length > 0 ? Math.max(...shortMs) : Math.min(...durationsMs);
  const seconds = leaseMsMax / 1000;
  const fault: TimedFault = {
    family: 'expired-lease',
    value: { leaseMsMax },
    seconds: seconds + marginSeconds,
    needsContention: true,
  };
  if (shared.length === 0)
    return { fault, whyOptional: 'no two requests asked for the same lease' };
  const tooLong = `its lease lasts ${seconds} s, and a sweep waits for at most ${leaseSecondsMax} s`;
  return { fault, whyOptional: shortMs.length > 0 ? undefined : tooLong };
}
