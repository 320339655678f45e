/**
 * Groups the findings of `dsp explore` for display. Each damaged table or column has a finding of
 * its own, so that `--known` excuses exactly that. But what one trial shows is one bug to a reader,
 * and so are all the requests that get an error when they lose a race.
 */

interface GroupedFinding {
  readonly type: string;
  readonly summary: string;
  readonly title?: string;
  readonly warning?: true;
  readonly declarations?: readonly string[];
}

export interface FindingGroup<T> {
  /** The most harmful finding, whose trial is shown. */
  readonly first: T;
  readonly summary: string;
  /** What else that trial shows. */
  readonly also: readonly string[];
}

/** `findings` are violations and warnings, the worst first. `trialOf` identifies their trials. */
export function groupFindings<T extends GroupedFinding>(
  findings: readonly T[],
  trialOf: (finding: T) => number | undefined,
): FindingGroup<T>[] {
  const byTrial = Map.groupBy(findings, (finding) =>
    finding.type === 'race-error' ? finding.type : (trialOf(finding) ?? finding),
  );
  // Either request of a pair may be the guilty one, and a request may stop at many statements.
  const groups = Map.groupBy(byTrial.values(), ([first]) => {
    const { type, title, warning, summary, declarations = [] } = first!;
    return warning && title !== undefined ? `${type} ${title}` : [summary, ...declarations].join();
  });
  return Array.from(groups.values(), (trials) => {
    // The first finding of each further trial only repeats that of the first.
    const group = trials.flatMap((all, index) => (index > 0 ? all.slice(1) : all));
    const first = group[0]!;
    const summaries = [...new Set(group.map(({ summary }) => summary))];
    if (first.type !== 'race-error' || group.length === 1)
      return { first, summary: first.summary, also: summaries.slice(1) };
    const losers = summaries.map((summary) => summary.split(' when ', 1)[0]).join(', ');
    return { first, summary: `the loser of a race gets an error: ${losers}`, also: [] };
  });
}
