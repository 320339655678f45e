/** The elements that the panels of the overview share. */
import { type DomChild, el } from '../dom.ts';

export const panel = (title: string, ...content: readonly DomChild[]): HTMLElement =>
  el('section', { class: 'panel', 'aria-label': title }, el('h2', {}, title), ...content);

/** A list of the first `count` items, and a folded one of the others. */
export function firstFew(
  className: string,
  items: readonly HTMLElement[],
  count: number,
): HTMLElement[] {
  if (items.length === 0) return [];
  const list = (some: readonly HTMLElement[]) => el('ul', { class: className }, ...some);
  // A fold takes a line itself, so it never hides only one.
  if (items.length <= count + 1) return [list(items)];
  const summary = el('summary', { class: 'hint' }, `${items.length - count} more`);
  return [list(items.slice(0, count)), el('details', {}, summary, list(items.slice(count)))];
}

/** Passes a length from 0 to 1 to the style sheet. The page's policy forbids `style` attributes. */
export function withShare(element: HTMLElement, share: number): HTMLElement {
  element.style.setProperty('--share', String(share));
  return element;
}
