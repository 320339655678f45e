/**
 * What tells two violations with the same symptom apart: the state of the cluster if it was a
 * special one, and otherwise the faults. The list of findings and the fingerprints use this alike.
 */
import type { ClusterState, Finding } from './verdict.ts';

type CausedFinding = Pick<Finding, 'type' | 'title' | 'faults' | 'clusterState'>;

export const clusterStateTexts: Readonly<Record<ClusterState, string>> = {
  'two-writers': 'with two writers',
  'just-started': 'at a node that has just started',
  'new-leader': 'at a new leader',
};

export const afterFault = (family: string): string => `after ${family}`;

/**
 * Undefined if it needs no fault. A crash and the outage that follows have none either: one
 * assertion that fails after ten different faults is one bug.
 */
export function causeOf(finding: CausedFinding, isAfterCrash: boolean): string | undefined {
  const { clusterState, faults: [family] = [] } = finding;
  if (clusterState !== undefined) return clusterStateTexts[clusterState];
  if (family === undefined || isAfterCrash || namesFailedCondition(finding)) return undefined;
  return afterFault(family);
}

/** Ends the title of an exit that logged no error. */
export const unknownCause = 'cause unknown';

const namesFailedCondition = ({ type, title = unknownCause }: CausedFinding): boolean =>
  ['log-pattern', 'unexpected-exit'].includes(type) && !title.endsWith(unknownCause);
