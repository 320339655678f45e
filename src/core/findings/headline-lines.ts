/** A run's headline, and the rest of the summary that it was taken from. */
import { headlineAndRest } from '../text/sentences.ts';

interface Summarised {
  readonly summary: string;
}

export function headlineLines(
  summary: string,
  { checks, findings }: Readonly<Record<'checks' | 'findings', readonly Summarised[]>>,
): [headline: string, ...rest: string[]] {
  const source = [...findings.slice(0, 1), ...checks]
    .map((each) => headlineAndRest(each.summary))
    .find(([headline, rest]) => headline === summary && rest !== undefined);
  return source ?? headlineAndRest(summary);
}
