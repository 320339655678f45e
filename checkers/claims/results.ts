/**
 * Combines the results of a claim's objects. A violation always determines the verdict, and an
 * unfinished object prevents `valid`.
 */
import type { Key } from '../../src/core/history/entry.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import {
  type CheckResult,
  type Finding,
  invalid,
  lastEntryOf,
  unknown,
  valid,
} from '../../src/core/findings/verdict.ts';
import type { Claim, Figures, Judgement } from './definition.ts';

export interface JudgedObject {
  readonly key: Key | undefined;
  readonly judgement: Judgement;
}

/** `count` is the number of objects to check; fewer were checked if the budget ended. */
export function resultOf(
  { name, held, caveats, violated }: Pick<Claim, 'name' | 'held' | 'caveats' | 'violated'>,
  judged: readonly JudgedObject[],
  count: number,
): CheckResult {
  const findings = earliestFirst(judged.flatMap(keyedFindings));
  const violations = findings.filter(({ kind }) => kind !== 'note');
  const empty = judged.filter(({ judgement }) => judgement.vacuous !== undefined);
  const figures = figuresOf(judged, count, empty.length);
  const result = { checker: name, findings: firstOfEach(findings), figures };
  if (violations.length > 0)
    return { ...result, verdict: invalid('safety'), summary: headline(violations) };
  if (judged.length < count) {
    const summary = `the budget ended with ${grouped(judged.length)} of ${grouped(count)} objects judged`;
    return { ...result, verdict: unknown('budget'), summary };
  }
  const open = judged.find(({ judgement }) => judgement.undecided !== undefined);
  if (open !== undefined)
    return {
      ...result,
      verdict: unknown('undecided'),
      summary: `${open.key === undefined ? '' : `key ${open.key}: `}${open.judgement.undecided}`,
    };
  if (empty.length === judged.length) {
    const summary = empty[0]?.judgement.vacuous ?? 'there were no client operations';
    return { ...result, verdict: unknown('vacuous'), summary };
  }
  const left =
    empty.length > 0
      ? `; ${grouped(empty.length)} of ${grouped(count)} keys could not be judged`
      : '';
  const notes = [...result.findings, ...(caveats?.(figures) ?? [])];
  return { ...result, findings: notes, verdict: valid, summary: `${held(figures)}${left}` };

  /** The counts and one example, or the only finding. */
  function headline([first, ...others]: readonly Finding[]): string {
    const alike = others.filter(({ type }) => type === first!.type).length + 1;
    const count = violated?.[first!.type]?.(alike, figures);
    if (alike > 1 && count !== undefined) return `${count}, for example ${first!.summary}`;
    return `${first!.summary}${others.length > 0 ? `; ${grouped(others.length + 1)} violations in all` : ''}`;
  }
}

/** Within each type, by the last operation of the evidence: the first is nearest to the cause. */
const earliestFirst = (findings: readonly Finding[]): Finding[] =>
  [...Map.groupBy(findings, ({ type }) => type).values()].flatMap((alike) =>
    alike.toSorted((a, b) => lastEntryOf(a) - lastEntryOf(b)),
  );

function keyedFindings({ key, judgement }: JudgedObject): Finding[] {
  return judgement.findings.map((finding) =>
    key === undefined ? finding : { ...finding, summary: `key ${key}: ${finding.summary}` },
  );
}

/**
 * The first few findings of each type, violations first: a thousand lost elements tell no more than
 * ten.
 */
function firstOfEach(findings: readonly Finding[]): Finding[] {
  const seen = new Map<string, number>();
  const kept = findings.filter(({ type }) => {
    const before = seen.get(type) ?? 0;
    seen.set(type, before + 1);
    return before < findingsPerTypeMax;
  });
  return kept.toSorted((a, b) => Number(a.kind === 'note') - Number(b.kind === 'note'));
}

const findingsPerTypeMax = 5;

function figuresOf(judged: readonly JudgedObject[], count: number, empty: number): Figures {
  const figures: Record<string, number> = {};
  for (const { judgement } of judged)
    for (const [name, value] of Object.entries(judgement.figures)) {
      const before = figures[name] ?? 0;
      figures[name] = name.endsWith('Max') ? Math.max(before, value) : before + value;
    }
  return { ...figures, objects: count, objectsNotJudged: count - judged.length + empty };
}
