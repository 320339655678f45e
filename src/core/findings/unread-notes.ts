/**
 * Selects the notes about traffic that is missing from the wire log, and therefore from every
 * explanation and diagram.
 */
import type { Finding } from './verdict.ts';

type Note = Pick<Finding, 'type' | 'summary'>;

const linksMax = 3;

export const isUnreadNote = ({ type }: Note): boolean =>
  type === 'link-not-read' || type === 'wire-log-full';

export function unreadNotes({ findings }: { readonly findings: readonly Note[] }): string[] {
  const summariesOf = (noteType: string): string[] =>
    findings.filter(({ type }) => type === noteType).map(({ summary }) => summary);
  const links = summariesOf('link-not-read');
  const more = links.length > linksMax ? [`and ${links.length - linksMax} more not read`] : [];
  return [...links.slice(0, linksMax), ...more, ...summariesOf('wire-log-full')];
}
