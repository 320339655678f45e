/** Groups the results of invariants by their declared pattern, for all outputs. */
import { invariantCaveat } from '../../core/findings/effect-notes.ts';
import type { CheckResult } from '../../core/findings/verdict.ts';
import { userRules } from '../../core/model/event-rules.ts';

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
const outcomes = ['violated', 'undecided', 'held', 'partly judged', 'not judged'] as const;

/** Relative to the package. */
export const patternPagePath = (pattern: string): string =>
  pattern === userRules ? 'docs/guides/rules.md' : `docs/patterns/${pattern}.md`;

export function patternResults(checks: readonly CheckResult[]): JudgedPattern[] {
  const declared = checks.flatMap((check) => check.declared ?? []);
  const names = new Set([...declared, ...checks].flatMap(({ pattern }) => pattern ?? []));
  return Array.from(names, (name): JudgedPattern => {
    const { checkers = [], advice = 'none of its checks ran' } =
      declared.find(({ pattern }) => pattern === name) ?? {};
    const invariants = checks
      .filter(({ checker, pattern }) => pattern === name || checkers.includes(checker))
      .map(judgedInvariant)
      .toSorted((a, b) => outcomes.indexOf(a.outcome) - outcomes.indexOf(b.outcome));
    const unjudged = { name: 'the whole pattern', outcome: 'not judged', detail: advice } as const;
    return { name, invariants: invariants.length > 0 ? invariants : [unjudged] };
  });
}

export function judgedInvariant(check: CheckResult): JudgedInvariant {
  const { checker: name, summary, lacked = [] } = check;
  const outcome = outcomeOf(check);
  const hasNeeds = outcome === 'not judged' && lacked.length > 0 && !hasCaveat(check);
  return {
    name,
    outcome,
    detail: hasNeeds ? `needs ${lacked.join(', ')}` : summary.replace(/^held in /, ''),
  };
}

const hasCaveat = ({ findings }: CheckResult): boolean =>
  findings.some(({ type }) => type === invariantCaveat);

function outcomeOf(check: CheckResult): JudgedInvariant['outcome'] {
  const { verdict, judged, idleRoles } = check;
  switch (verdict.verdict) {
    case 'invalid':
      return 'violated';
    case 'valid':
      if (judged === 0) return 'not judged';
      return idleRoles === undefined && !hasCaveat(check) ? 'held' : 'partly judged';
    case 'unknown':
      return verdict.reason === 'vacuous' ? 'not judged' : 'undecided';
  }
}
