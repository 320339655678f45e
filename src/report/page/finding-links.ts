/** Links to findings: `#finding-2` is the second one of the verdict. */
import { toggleFinding, type Context } from './context.ts';
import { copyButton } from './copy.ts';
import { el } from './dom.ts';
import { leadingFinding } from './story.ts';

export function findingLink(index: number): HTMLElement {
  const href = `#finding-${index + 1}`;
  const link = el('a', { href }, href);
  const url = new URL(href, location.href).href;
  return el('p', { class: 'finding-link' }, link, ...copyButton('Copy the link', url, link));
}

/** Opens the finding in the URL's fragment, if there is one. */
export function openLinkedFinding(context: Context): void {
  const { report, store } = context;
  const index = Number(/^#finding-(\d+)$/.exec(location.hash)?.[1]) - 1;
  const finding = report.findings[index];
  if (finding === undefined) return;
  if (store.get().finding !== index) toggleFinding(context, index);
  const button = document.querySelector<HTMLElement>(`[data-finding="${index}"]`);
  button?.focus({ preventScroll: true });
  // The story of the leading finding is at the top of the page, where a warning's is not first.
  const warning = document.querySelector('.leading-warning');
  if (finding === leadingFinding(report)) (warning ?? document.body).scrollIntoView();
  else button?.scrollIntoView();
}
