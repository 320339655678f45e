/** How long a node must be away for its leases, or those of its clients, to be over. */
import type { StepControls } from '../../controls.ts';

/** Assumed without the option `lease-ms`. */
const defaultLeaseSeconds = 4;
const margin = 1.25;

export const beyondLeaseSeconds = ({ environment }: StepControls): number =>
  margin * (environment.leaseSeconds ?? defaultLeaseSeconds);
