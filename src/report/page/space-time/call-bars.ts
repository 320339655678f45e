/**
 * Draws the operations of a finding as vertical bars in a space-time diagram, next to the clients'
 * line. They have the style of the counterexample's bars.
 */
import { selectOperation, type Context } from '../context.ts';
import { svg } from '../dom.ts';
import type { CallBar } from './bars.ts';
import { diagramItem, type DiagramItem } from '../item.ts';
import { truncateLabel } from '../cut.ts';
import type { SpaceTimeLayout } from './layout.ts';
import { describeCall } from './descriptions.ts';

export function callBars(context: Context, layout: SpaceTimeLayout): DiagramItem[] {
  const { operation } = context.store.get();
  return layout.bars.map((bar) => {
    const { call, x, y, width } = bar;
    const selected = call.operation === operation;
    const description = truncateLabel(
      call.role === 'blocked' ? `✕ ${call.description}` : call.description,
      width - 14,
    );
    const clientLabel = truncateLabel(`client ${call.client}`, width - 14);
    return diagramItem(
      context.tooltip,
      {
        key: `operation-${call.operation}`,
        at: y,
        names: ['bar', call.outcome, call.role, selected && 'selected'],
        lines: describeCall(call),
        act: () => selectOperation(context, call.operation),
        pressed: selected,
      },
      svg('path', { d: outline(bar), class: 'box' }),
      svg('text', { x: x + 7, y: y + 14 }, description),
      // The client's name needs a bar that is high enough for a second line.
      ...(bar.height >= 34
        ? [svg('text', { x: x + 7, y: y + 27, class: 'who' }, clientLabel)]
        : []),
    );
  });
}

/**
 * Lines from the start and end of a bar to the clients' line, which lead to the messages that
 * belong to it.
 */
export const callLinks = ({ bars, xs }: SpaceTimeLayout): SVGElement[] =>
  bars.flatMap(({ x, y, width, height, openAbove, openBelow }) =>
    [openAbove ? [] : [y], openBelow ? [] : [y + height]]
      .flat()
      .map((edgeY) =>
        svg('line', { x1: x + width, x2: xs[0]!, y1: edgeY, y2: edgeY, class: 'call-link' }),
      ),
  );

/** The SVG path of a bar. An edge is jagged if the operation continues beyond it. */
function outline({ x, y, width, height, openAbove, openBelow }: CallBar): string {
  const right = x + width;
  const bottom = y + height;
  const teeth = (from: number, step: number, level: number) =>
    [1, 2, 3, 4].map((i) => `L${from + i * step} ${level - (i % 2 === 1 ? 5 : 0)}`).join('');
  const above = openAbove ? teeth(x, width / 4, y) : `H${right}`;
  const below = openBelow ? teeth(right, -width / 4, bottom) : `H${x}`;
  return `M${x} ${y}${above}V${bottom}${below}Z`;
}
