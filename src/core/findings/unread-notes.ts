/** Notes about traffic that is missing from the wire log, and so from every story and picture. */
import type { Finding } from './verdict.ts';

type Note = Pick<Finding, 'type' | 'summary'>;

const linksMax = 3;

export const isUnreadNote = ({ type }: Note): boolean =>
  type === 'link-not-read' || type === 'wire-log-full';

export function unreadNotes({ findings }: { readonly findings: readonly Note[] }): string[] {
  const of = (wanted: string): string[] =>
    findings.filter(({ type }) => type === wanted).map(({ summary }) => summary);
  const links = of('link-not-read');
  const more = links.length > linksMax ? [`and ${links.length - linksMax} more not read`] : [];
  return [...links.slice(0, linksMax), ...more, ...of('wire-log-full')];
}
