/**
 * Splits a run's summary into its headline and further lines. If the headline is the shortened
 * summary of a finding or check, the further lines are the rest of that summary.
 */
import { headlineAndRest } from '../text/sentences.ts';

interface Summarised {
  readonly summary: string;
}

export function headlineLines(
  summary: string,
  { checks, findings }: Readonly<Record<'checks' | 'findings', readonly Summarised[]>>,
): [headline: string, ...rest: string[]] {
  // Looks for the finding or check that the summary was cut from: the first finding, or any check.
  const source = [...findings.slice(0, 1), ...checks]
    .map((each) => headlineAndRest(each.summary))
    .find(([headline, rest]) => headline === summary && rest !== undefined);
  return source ?? headlineAndRest(summary);
}
