/** The scenarios of a cluster's sweep, in their order. */
import { membershipScenarios } from '../membership/scenarios.ts';
import { longerLog, shorterLog } from './elections/first-chance.ts';
import { lateAppends, lateVotes, staleLease } from './elections/late-messages.ts';
import { oldEntry } from './elections/old-entry.ts';
import { doubleLag, unequalLag } from './elections/unequal-lag.ts';
import { voterRestart } from './elections/voter-restart.ts';
import { patternScenarios } from './patterns/registry.ts';
import type { Scenario } from './script.ts';
import { writeDuringSync } from './write-during-sync.ts';

export const scenarios: readonly Scenario[] = [
  longerLog,
  shorterLog,
  unequalLag,
  doubleLag,
  oldEntry,
  staleLease,
  lateAppends,
  lateVotes,
  voterRestart,
  writeDuringSync,
  ...patternScenarios,
  ...membershipScenarios,
];
