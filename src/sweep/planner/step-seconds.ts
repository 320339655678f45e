/**
 * Estimates how long a step of a cluster's sweep takes, with its recovery and audit. The figures
 * are rounded from sweeps of three etcd nodes. They only balance shards, so their ratios matter.
 */
import { isReplicated } from '../../../nemeses/roles.ts';
import { standsForFiles } from '../steps/damage/file-steps.ts';
import type { ClusterStep } from './step.ts';

const secondsOfFaults: Partial<Record<ClusterStep['fault'], number>> = {
  'kill-again': 7,
  restart: 6,
  pause: 3,
  'clock-ahead': 2.5,
  'clock-back': 2.5,
  'slow-link': 3,
  'flaky-link': 3,
  'kill-successor': 5,
  succession: 5,
  'catch-up': 10,
  'catch-up+kill': 10,
  'new-address': 8,
  upgrade: 8,
  'crash-point': 15,
};
const secondsOfScenarios = new Map([
  ['old-entry', 22],
  ['voter-restart', 25],
  ['surge+kill', 17],
  ['member-change', 8],
]);
const secondsOfActions = { alone: 2.5, repeat: 4, kill: 2.5, 'catch-up': 12 };
const usualSeconds = { fault: 4, scenario: 6, eachFile: 30, longAction: 8, singleNode: 2 };

export function estimatedSeconds(step: ClusterStep, stormSeconds: number): number {
  if (step.fault === 'storm') return stormSeconds + usualSeconds.fault;
  if (step.fault === 'action')
    return step.mayOverlap ? secondsOfActions[step.variant] : usualSeconds.longAction;
  if (standsForFiles(step)) return usualSeconds.eachFile;
  if (step.fault === 'scenario') {
    const { name, definition } = step.scenario;
    return (secondsOfScenarios.get(name) ?? usualSeconds.scenario) * (definition?.repeat ?? 1);
  }
  if (step.role !== undefined && !isReplicated(step.role)) return usualSeconds.singleNode;
  return secondsOfFaults[step.fault] ?? usualSeconds.fault;
}
