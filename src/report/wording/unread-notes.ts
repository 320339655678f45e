/**
 * Selects the notes that say that traffic is missing from the wire log (dsp's record of the
 * requests on the links), and therefore from every explanation and diagram. Either dsp could not
 * parse a link, or the log was full.
 */
import type { Finding } from '../../core/findings/verdict.ts';

type Note = Pick<Finding, 'type' | 'summary'>;

const linksMax = 3;

export const isUnreadNote = ({ type }: Note): boolean =>
  type === 'link-not-read' || type === 'wire-log-full';

/** Their summaries: a few about links, a count of the other links, and then about a full log. */
export function unreadNotes({ findings }: { readonly findings: readonly Note[] }): string[] {
  const summariesOf = (noteType: string): string[] =>
    findings.filter(({ type }) => type === noteType).map(({ summary }) => summary);
  const links = summariesOf('link-not-read');
  const more = links.length > linksMax ? [`and ${links.length - linksMax} more not read`] : [];
  return [...links.slice(0, linksMax), ...more, ...summariesOf('wire-log-full')];
}
