/** The scenarios of a cluster's sweep, in their order. */
import { damageScenarios } from './damage/scenarios.ts';
import { membershipScenarios } from './membership/scenarios.ts';
import { killAndPowerLoss, killReadAndPowerLoss } from './crashes/kill-and-power-loss.ts';
import { quietPowerLoss } from './crashes/quiet-power-loss.ts';
import { surgeAndKill } from './crashes/surge-and-kill.ts';
import { longerLog, shorterLog } from './elections/first-chance.ts';
import { lateAppends, lateVotes, staleLease } from './elections/late-messages.ts';
import { oldEntry } from './elections/old-entry.ts';
import { doubleLag, unequalLag } from './elections/unequal-lag.ts';
import { voterRestart } from './elections/voter-restart.ts';
import { patternScenarios } from './patterns/registry.ts';
import type { Scenario } from './script.ts';
import { writeDuringSync } from './crashes/write-during-sync.ts';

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
  quietPowerLoss,
  killAndPowerLoss,
  killReadAndPowerLoss,
  surgeAndKill,
  ...patternScenarios,
  ...membershipScenarios,
  ...damageScenarios,
];
