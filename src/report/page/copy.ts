/** A button that copies a text, with a status that says whether it did. */
import { el } from './dom.ts';

/** `shown` is selected instead where the clipboard is not allowed, as for some files on disk. */
export function copyButton(label: string, text: string, shown: HTMLElement): HTMLElement[] {
  const status = el('span', { class: 'copied hint', role: 'status' });
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      status.textContent = 'copied';
    } catch {
      shown.textContent = text;
      getSelection()?.selectAllChildren(shown);
      status.textContent = 'selected';
    }
  };
  const click = () => void copy();
  return [el('button', { type: 'button', 'aria-label': label, click }, 'Copy'), status];
}

export function command(label: string, text: string | undefined): HTMLElement | undefined {
  if (text === undefined) return undefined;
  const code = el('code', { tabindex: 0 }, text);
  return el(
    'div',
    { class: 'command' },
    el('span', { class: 'label' }, label),
    code,
    ...copyButton(`Copy the command: ${label}`, text, code),
  );
}
