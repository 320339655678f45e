/**
 * Combines the judgements of a claim's objects into one result. A claim is a property that is
 * checked separately for each object, which is usually one key. A violation always determines the
 * verdict, and an unfinished object prevents `valid`.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import { firstWitnessOf } from '../../src/core/findings/revealing-entry.ts';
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
import type { Claim, Figures, ClaimJudgement } from './definition.ts';
import { note } from './findings.ts';
import { counted, share } from './shown.ts';

export interface JudgedObject {
  readonly key: Key | undefined;
  readonly judgement: ClaimJudgement;
}

/** What the marks of a history say about its run. */
export interface RunShape {
  readonly lacksFinalReads: boolean;
  /** The number of keys whose final reads all failed. */
  readonly unreadKeys: number;
  /** The history index at which each step of a sweep begins. */
  readonly stepStarts: readonly number[];
}

/** The type of the note that counts what was never read. */
export const neverRead = 'never-read';

/** `count` is the number of objects to check; fewer were checked if the budget ended. */
export function claimResultOf(
  { name, held, caveats, violated, unread }: Claim,
  judged: readonly JudgedObject[],
  count: number,
  { lacksFinalReads, unreadKeys, stepStarts }: RunShape,
): CheckResult {
  const findings = earliestFirst(judged.flatMap(keyedFindings));
  const violations = findings.filter(({ kind }) => kind !== 'note');
  const vacuous = judged.filter(({ judgement }) => judgement.vacuous !== undefined);
  const figures = figuresOf(judged, count, vacuous.length);
  const result = { checker: name, findings: firstOfEach(findings, stepStarts), figures };
  if (violations.length > 0)
    return { ...result, verdict: invalid('safety'), summary: headline(violations) };
  if (judged.length < count) {
    const summary = `the budget ended with ${grouped(judged.length)} of ${grouped(count)} objects checked`;
    return { ...result, verdict: unknown('budget'), summary };
  }
  const undecided = judged.find(({ judgement }) => judgement.undecided !== undefined);
  if (undecided !== undefined)
    return {
      ...result,
      verdict: unknown('undecided'),
      summary: `${undecided.key === undefined ? '' : `key ${undecided.key}: `}${undecided.judgement.undecided}`,
    };
  if (vacuous.length === judged.length) {
    const summary = vacuous[0]?.judgement.vacuous ?? 'there were no client operations';
    return { ...result, verdict: unknown('vacuous'), summary };
  }
  const unreadShare = lacksFinalReads ? unread?.(figures) : undefined;
  if (unreadShare !== undefined && unreadShare[0] > 0) {
    const summary = `${share(...unreadShare)} ${unreadShare[0] === 1 ? 'was' : 'were'} never read`;
    return {
      ...result,
      verdict: unknown('vacuous'),
      summary: `${summary}, because the final reads could not run`,
      findings: [...result.findings, note(neverRead, summary, [])],
    };
  }
  const unjudgedNote =
    vacuous.length > 0
      ? `; ${grouped(vacuous.length)} of ${grouped(count)} keys could not be checked`
      : '';
  const unreadNote =
    unreadKeys > 0 ? `; the final reads of ${counted(unreadKeys, 'key')} failed` : '';
  const notes = [...result.findings, ...(caveats?.(figures) ?? [])];
  return {
    ...result,
    findings: notes,
    verdict: valid,
    summary: `${held(figures)}${unjudgedNote}${unreadNote}`,
  };

  /** Returns the count of violations with one example, or the only violation. */
  function headline([first, ...others]: readonly Finding[]): string {
    const sameType = others.filter(({ type }) => type === first!.type).length + 1;
    const count = violated?.[first!.type]?.(sameType, figures);
    if (sameType > 1 && count !== undefined) return `${count}, for example ${first!.summary}`;
    return `${first!.summary}${others.length > 0 ? `; ${grouped(others.length + 1)} violations in all` : ''}`;
  }
}

/** Sorts each type's findings by when they showed, because the earliest is nearest to the cause. */
const earliestFirst = (findings: readonly Finding[]): Finding[] =>
  [...Map.groupBy(findings, ({ type }) => type).values()].flatMap((sameType) =>
    sameType.toSorted(
      (a, b) => (a.firstWitness ?? lastEntryOf(a)) - (b.firstWitness ?? lastEntryOf(b)),
    ),
  );

function keyedFindings({ key, judgement }: JudgedObject): Finding[] {
  return judgement.findings.map((finding) =>
    key === undefined ? finding : { ...finding, summary: `key ${key}: ${finding.summary}` },
  );
}

/**
 * Keeps the first few findings of each type, violations first. A thousand lost elements say no more
 * than ten. Each step of a sweep keeps its first of each type too, or it would seem to pass.
 */
function firstOfEach(findings: readonly Finding[], stepStarts: readonly number[]): Finding[] {
  const seen = new Map<string, number>();
  const seenInStep = new Set<string>();
  const kept = findings.filter((finding) => {
    const { type } = finding;
    const entry = firstWitnessOf(finding) ?? 0;
    const before = seen.get(type) ?? 0;
    seen.set(type, before + 1);
    const inStep = `${type} ${firstWhere(0, stepStarts.length, (i) => stepStarts[i]! > entry)}`;
    const isFirstInStep = !seenInStep.has(inStep);
    seenInStep.add(inStep);
    return before < findingsPerTypeMax || isFirstInStep;
  });
  return kept.toSorted((a, b) => Number(a.kind === 'note') - Number(b.kind === 'note'));
}

const findingsPerTypeMax = 5;

function figuresOf(judged: readonly JudgedObject[], count: number, vacuousCount: number): Figures {
  const figures: Record<string, number> = {};
  for (const { judgement } of judged)
    for (const [name, value] of Object.entries(judgement.figures)) {
      const before = figures[name] ?? 0;
      figures[name] = name.endsWith('Max') ? Math.max(before, value) : before + value;
    }
  return { ...figures, objects: count, objectsNotJudged: count - judged.length + vacuousCount };
}
