/**
 * An element of a diagram that can be pointed at and reached by keyboard. Its text is shown at the
 * pointer, or next to the element while it has the focus, and is also its name for screen readers.
 */
import { svg } from './dom.ts';
import type { Tooltip } from './tooltip.ts';

export interface DiagramItem {
  /** Must stay the same when the diagram is redrawn. */
  readonly key: string;
  /** The start position along the diagram, which orders keyboard navigation. */
  readonly position: number;
  readonly element: SVGGElement;
}

interface ItemOptions {
  readonly key: string;
  readonly at: number;
  /** CSS classes; `false` entries are dropped. */
  readonly names: readonly (string | false)[];
  /** The lines of the tooltip. */
  readonly lines: readonly string[];
  /** The action of a click and of Enter, if any. */
  readonly act?: () => void;
  readonly pressed?: boolean;
}

export function diagramItem(
  tooltip: Tooltip,
  { key, at: position, names, lines, act, pressed }: ItemOptions,
  ...children: readonly SVGElement[]
): DiagramItem {
  const element = svg(
    'g',
    {
      class: ['item', ...names].filter((name) => name !== false).join(' '),
      'data-key': key,
      tabindex: -1,
      role: act === undefined ? 'img' : 'button',
      'aria-label': lines.join(', '),
      'aria-pressed': pressed === undefined ? undefined : String(pressed),
      click: () => act?.(),
      keydown: (event: KeyboardEvent) => {
        if (act === undefined || (event.key !== 'Enter' && event.key !== ' ')) return;
        event.preventDefault();
        act();
      },
      pointermove: (event: PointerEvent) => tooltip.show(lines, event.clientX, event.clientY),
      pointerleave: tooltip.hide,
      focus: () => {
        // A click also sets the focus, and then the tooltip is already at the pointer.
        if (!element.matches(':focus-visible')) return;
        const { left, width, bottom } = element.getBoundingClientRect();
        tooltip.show(lines, left + width / 2, Math.min(bottom, innerHeight - 40));
      },
      blur: tooltip.hide,
    },
    ...children,
  );
  return { key, position, element };
}
