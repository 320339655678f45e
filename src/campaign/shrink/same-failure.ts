/**
 * Decides whether a smaller run has the same failure as the original: it must be invalid with the
 * same kind, and have a finding of the same type and title. So a crash does not shrink to another
 * crash. The cause is then probably the same, but this is not proved.
 */
import {
  lostWrite,
  staleReadTitle,
  titleOf,
  unclassified,
} from '../../core/findings/finding-title.ts';
import type { Finding, InvalidKind } from '../../core/findings/verdict.ts';
import type { BriefVerdict } from '../workers/task.ts';

export interface TargetFailure {
  /** The kind of the original run's verdict. */
  readonly kind: InvalidKind;
  /** The type of the finding. */
  readonly finding: string;
  /** Absent if any title matches. */
  readonly title?: string;
}

type Judged = Pick<BriefVerdict, 'verdict' | 'kind' | 'findings'>;
type BriefFinding = Pick<Finding, 'type' | 'title' | 'kind' | 'summary'>;

/**
 * The failure of `chosen`, by default of the most severe finding. Undefined for a run that did not
 * fail.
 */
export function targetFailureOf(
  { verdict, kind, findings }: Judged,
  chosen?: BriefFinding,
): TargetFailure | undefined {
  const finding = chosen ?? findings[0];
  if (verdict !== 'invalid' || finding === undefined || kind === undefined) return undefined;
  const title = titleOf(finding);
  // An `unclassified` violation of linearizability matches any title, unless the caller chose it.
  // With fewer concurrent operations, it often turns out to be a plain stale read.
  const matchesAnyTitle = title === '' || (title === unclassified && chosen === undefined);
  return { kind, finding: finding.type, ...(matchesAnyTitle ? {} : { title }) };
}

/** A stale read often shrinks to a lost write, once the writes that repaired its key are gone. */
export const isFindingOf = ({ finding, title }: TargetFailure, found: BriefFinding): boolean =>
  found.type === finding &&
  (title === undefined ||
    titleOf(found) === title ||
    (title === staleReadTitle && found.title === lostWrite));

/**
 * Whether the run has this failure, possibly among others. The verdict's kind must be the same too,
 * with one exception. If a crash was chosen from a run that also had a safety violation, the
 * smaller run may have only the crash, and so the crash's kind.
 */
export const failsAs = (failure: TargetFailure, { verdict, kind, findings }: Judged): boolean =>
  verdict === 'invalid' &&
  findings.some(
    (found) =>
      isFindingOf(failure, found) &&
      (kind === failure.kind || (failure.kind === 'safety' && found.kind === kind)),
  );
