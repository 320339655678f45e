/**
 * Adds the details of a `dsp explore` run to its verdict: the coverage, the duration, and a replay
 * command for each finding.
 */
import { fields } from '../../../core/data/fields.ts';
import { present } from '../../../core/data/present.ts';
import { exploreDetailsOf } from '../../../core/findings/explore.ts';
import type { Finding } from '../../../core/findings/verdict.ts';
import type { Entry } from '../../../core/history/entry.ts';
import type { ExplorationSummary, VerdictFile } from '../../../store/verdict-file.ts';
import { explorationSchema } from '../../../store/verdict-schema.ts';

export function explorationOf(marks: readonly Entry[]): ExplorationSummary {
  const {
    coverage,
    seconds,
    untested = [],
    limits = [],
    gaps,
    traffic,
  } = fields(marks.find(({ f }) => f === 'explore-ended')?.value);
  return (
    explorationSchema.safeParse({
      coverage,
      seconds,
      untested,
      limits,
      ...present({ gaps, traffic }),
    }).data ?? {
      coverage: [],
      seconds: 0,
    }
  );
}

type ChecksAndFindings = Pick<VerdictFile, 'checks' | 'findings'>;

/** Gives each finding the command that explores only its subject (the requests under test). */
export function withSubjectCommands(
  { checks, findings }: ChecksAndFindings,
  commandOf: (subject: string) => string,
): ChecksAndFindings {
  const withCommand = (finding: Finding): Finding => {
    const details = exploreDetailsOf(finding);
    return details
      ? { ...finding, details: { ...details, replay: commandOf(details.subject.id) } }
      : finding;
  };
  return {
    checks: checks.map((check) => ({ ...check, findings: check.findings.map(withCommand) })),
    findings: findings.map(withCommand),
  };
}
