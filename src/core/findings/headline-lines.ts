/**
 * Splits a run's summary into its headline and further lines. If the headline is the shortened
 * summary of a finding or check, the further lines are the rest of that summary.
 */
import { headlineAndRest } from '../text/sentences.ts';
import { withoutFloods } from '../text/floods.ts';

interface Summarised {
  readonly summary: string;
}

export function headlineLines(
  summary: string,
  { checks, findings }: Readonly<Record<'checks' | 'findings', readonly Summarised[]>>,
): [headline: string, ...rest: string[]] {
  // Looks for the finding or check that the summary was cut from: the first finding, or any check.
  const source = [...findings.slice(0, 1), ...checks].find((each) => {
    const [headline, rest] = headlineAndRest(each.summary);
    return headline === summary && rest !== undefined;
  });
  return headlineAndRest(withoutFloods(source?.summary ?? summary));
}
