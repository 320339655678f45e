/** Lists the patterns that a report shows: those that the user declared, and any violated one. */
import { invariantsOf, observedInvariantsOf, patternNames } from '../../nodes/patterns/registry.ts';
import type { CheckResult } from '../core/findings/verdict.ts';
import type { ReportPattern } from './pattern-model.ts';
import { patternPageOf } from './pattern-page.ts';
import { textOfLine } from './text-table.ts';
import { patternResults } from './text/pattern-results.ts';

export function reportPatterns(checks: readonly CheckResult[]): ReportPattern[] {
  const all = [...invariantsOf(patternNames), ...observedInvariantsOf(patternNames)];
  const claims = new Map(all.map((each) => [each.name, each.description]));
  return patternResults(checks.map(withViolatedPattern)).map(({ name, invariants }) => ({
    name: textOfLine(name, 80),
    invariants: invariants.map((invariant) => ({
      name: textOfLine(invariant.name, 80),
      outcome: invariant.outcome,
      detail: textOfLine(invariant.detail),
      claim: claims.get(invariant.name) ?? '',
    })),
    page: patternPageOf(name),
  }));
}

/** The results of a demo system do not name their patterns. */
export function withViolatedPattern(check: CheckResult): CheckResult {
  if (check.pattern !== undefined || check.verdict.verdict !== 'invalid') return check;
  const pattern = patternNames.find((each) =>
    invariantsOf([each]).some(({ name }) => name === check.checker),
  );
  return pattern === undefined ? check : { ...check, pattern };
}
