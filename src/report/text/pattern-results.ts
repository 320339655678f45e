/** Groups the results of invariants by their declared pattern, for all outputs. */
import type { CheckResult } from '../../core/findings/verdict.ts';

export interface JudgedPattern {
  readonly name: string;
  readonly invariants: readonly JudgedInvariant[];
}

export interface JudgedInvariant {
  readonly name: string;
  readonly outcome: (typeof outcomes)[number];
  /** What it found, or what it needs to judge anything. */
  readonly detail: string;
}

/** In the order in which they are shown. */
const outcomes = ['violated', 'undecided', 'held', 'not judged'] as const;

/** Relative to the package. */
export const patternPagePath = (pattern: string): string => `docs/patterns/${pattern}.md`;

export function patternResults(checks: readonly CheckResult[]): JudgedPattern[] {
  const declared = checks.filter(({ pattern }) => pattern !== undefined);
  return Array.from(
    Map.groupBy(declared, ({ pattern }) => pattern!),
    ([name, ofPattern]) => ({
      name,
      invariants: ofPattern
        .map(judgedInvariant)
        .toSorted((a, b) => outcomes.indexOf(a.outcome) - outcomes.indexOf(b.outcome)),
    }),
  );
}

export function judgedInvariant(check: CheckResult): JudgedInvariant {
  const { checker: name, summary, lacked = [] } = check;
  const outcome = outcomeOf(check);
  const hasNeeds = outcome === 'not judged' && lacked.length > 0;
  return { name, outcome, detail: hasNeeds ? `needs ${lacked.join(' and ')}` : summary };
}

function outcomeOf({ verdict, judged }: CheckResult): JudgedInvariant['outcome'] {
  switch (verdict.verdict) {
    case 'invalid':
      return 'violated';
    case 'valid':
      return judged === 0 ? 'not judged' : 'held';
    case 'unknown':
      return verdict.reason === 'vacuous' ? 'not judged' : 'undecided';
  }
}
