/**
 * The parts of a data node that a planted bug (a deliberately wrong implementation, which tests
 * must catch) can replace. Each line gives the pattern that the bugs are listed under, the correct
 * part, and its wrong versions. `nodeParts.with(bugs)` returns the parts for one run.
 */
import { replaceable, replaceableParts } from '../kit/parts.ts';
import { clockBoundWaitBugs, uncertainClockBugs } from '../patterns/clock-bound-wait/bugs.ts';
import { clockBoundWait } from '../patterns/clock-bound-wait/clock-bound-wait.ts';
import { uncertainClock } from '../patterns/clock-bound-wait/uncertain-clock.ts';
import { permissionBugs, reconnectionBugs } from '../patterns/consistent-core/bugs.ts';
import { permissions, reconnection } from '../patterns/consistent-core/consistent-core.ts';
import { drainBugs, ownerBugs, positionBugs } from '../patterns/fixed-partitions/bugs.ts';
import { drain, placeOf, takesWork } from '../patterns/fixed-partitions/fixed-partitions.ts';
import { clientTimeBugs, hybridClockBugs } from '../patterns/hybrid-clock/bugs.ts';
import { openHybridClock, receiveClientTime } from '../patterns/hybrid-clock/hybrid-clock.ts';
import { coordinatorBugs, participantBugs } from '../patterns/two-phase-commit/bugs.ts';
import { participant } from '../patterns/two-phase-commit/participant.ts';
import { coordinator } from '../patterns/two-phase-commit/two-phase-commit.ts';
import {
  cutScanBugs,
  rangeBugs,
  resumeSplitsBugs,
  spanToReadBugs,
} from '../patterns/key-range-partitions/bugs.ts';
import { rangeOf, resumeSplits } from '../patterns/key-range-partitions/key-range-partitions.ts';
import { cutScan, spanToRead } from '../patterns/key-range-partitions/scan-pieces.ts';
import { versionedValueBugs } from '../patterns/versioned-value/bugs.ts';
import { versioning } from '../patterns/versioned-value/versioned-value.ts';

export const nodeParts = replaceableParts({
  coordinator: replaceable('two-phase-commit', coordinator, coordinatorBugs),
  participant: replaceable('two-phase-commit', participant, participantBugs),
  openHybridClock: replaceable('hybrid-clock', openHybridClock, hybridClockBugs),
  receiveClientTime: replaceable('hybrid-clock', receiveClientTime, clientTimeBugs),
  clockBoundWait: replaceable('clock-bound-wait', clockBoundWait, clockBoundWaitBugs),
  uncertainClock: replaceable('clock-bound-wait', uncertainClock, uncertainClockBugs),
  versioning: replaceable('versioned-value', versioning, versionedValueBugs),
  permissions: replaceable('consistent-core', permissions, permissionBugs),
  reconnection: replaceable('consistent-core', reconnection, reconnectionBugs),
  placeOf: replaceable('fixed-partitions', placeOf, positionBugs),
  takesWork: replaceable('fixed-partitions', takesWork, ownerBugs),
  drain: replaceable('fixed-partitions', drain, drainBugs),
  rangeOf: replaceable('key-range-partitions', rangeOf, rangeBugs),
  resumeSplits: replaceable('key-range-partitions', resumeSplits, resumeSplitsBugs),
  cutScan: replaceable('key-range-partitions', cutScan, cutScanBugs),
  spanToRead: replaceable('key-range-partitions', spanToRead, spanToReadBugs),
});

export type Parts = ReturnType<typeof nodeParts.with>;
