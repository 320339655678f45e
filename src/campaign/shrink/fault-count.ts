/** The size by which a shrunk run must not exceed its original. */
import type { RunCounts } from '../../store/verdict-file.ts';

/** The faults that may have taken effect. */
export const faultCountOf = ({ counts }: { readonly counts: RunCounts }): number =>
  counts.faultsInstalled + counts.faultsIndeterminate;
