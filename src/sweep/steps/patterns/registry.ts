/** The scenarios that patterns bring, in their order. */
import type { StepDefinition } from '../../step.ts';
import { earlyRead } from './early-read.ts';
import { failedSync } from './failed-sync.ts';
import { flippedBit } from './flipped-bit.ts';
import { leave } from './leave.ts';
import { lostCore } from './lost-core.ts';
import { missedElections } from './missed-elections.ts';
import { outlivedLease } from './outlived-lease.ts';
import { partialWrite } from './partial-write.ts';
import { restartInPast } from './restart-in-past.ts';
import { rivalProposers } from './rival-proposers.ts';
import { slowQuorum } from './slow-quorum.ts';
import { smallSkew } from './small-skew.ts';
import { stalledDisk } from './stalled-disk.ts';
import { unreachableLeader } from './unreachable-leader.ts';
import { waitingWrites } from './waiting-writes.ts';

export const patternScenarios: readonly StepDefinition[] = [
  unreachableLeader,
  waitingWrites,
  earlyRead,
  rivalProposers,
  missedElections,
  outlivedLease,
  lostCore,
  leave,
  // Timestamps stay ahead after a jump, which would hide a small skew.
  smallSkew,
  restartInPast,
  stalledDisk,
  slowQuorum,
  partialWrite,
  failedSync,
  flippedBit,
];
