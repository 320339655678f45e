/**
 * Draws a counterexample to linearizability as SVG, with a row of bars for each client. An order is
 * a legal sequence of some of its operations. All orders are drawn once and then shown or hidden,
 * so that the element under the pointer is never replaced.
 */
import type { DrawnCounterexample } from '../../evidence-model.ts';
import { type Context, describeOperation } from '../context.ts';
import { svg } from '../dom.ts';
import { formatDuration, formatTime } from '../format.ts';
import { diagramItem, type DiagramItem } from '../item.ts';
import { hatching } from '../shapes.ts';
import {
  axisHeight,
  barHeight,
  type CounterexampleLayout,
  rowHeight,
  stateHeight,
} from './layout.ts';
import type { OrderRole } from './orders.ts';
import { drawOrderPath } from './path.ts';

const rightMargin = 26;

export interface CounterexamplePicture {
  readonly drawing: SVGSVGElement;
  /** In the order of the operations. */
  readonly items: readonly DiagramItem[];
  /** Shows the order at that index, with the roles of the operations in it. */
  readonly show: (order: number, roles: readonly OrderRole[]) => void;
}

export function drawCounterexample(
  context: Context,
  counterexample: DrawnCounterexample,
  layout: CounterexampleLayout,
  onActivate: (index: number) => void,
): CounterexamplePicture {
  const width = layout.width + rightMargin;
  const height = axisHeight + layout.height + stateHeight;
  const items = layout.bars.map((_, index) =>
    barOf(context, counterexample, layout, index, onActivate),
  );
  const labels = items.map(({ element }) => element.getAttribute('aria-label'));
  const paths = layout.paths.map((path, order) =>
    drawOrderPath(counterexample, path, order, layout.height),
  );
  const drawing = svg(
    'svg',
    { width, height, viewBox: `0 0 ${width} ${height}` },
    hatching('hatch', 6, 2),
    ...axis(layout),
    ...layout.rows.map((_, row) => rowLine(row, width)),
    ...paths.map(({ behind }) => behind),
    ...items.map(({ element }) => element),
    ...paths.map(({ before }) => before),
  );
  return {
    drawing,
    items,
    show(order, roles) {
      for (const [i, { behind, before }] of paths.entries()) {
        behind.toggleAttribute('hidden', i !== order);
        before.toggleAttribute('hidden', i !== order);
      }
      for (const [index, { element }] of items.entries()) {
        for (const part of ['ordered', 'blocked', 'stuck', 'outside'])
          element.classList.toggle(part, roles[index] === part);
        element.setAttribute(
          'aria-label',
          `${labels[index]}, ${roleOf(counterexample, order, index, roles)}`,
        );
      }
    },
  };
}

/** An operation's role in the order, for screen readers. */
function roleOf(
  { partials }: DrawnCounterexample,
  order: number,
  index: number,
  roles: readonly OrderRole[],
): string {
  const step = partials[order]?.steps.find((each) => each.place === index);
  if (step !== undefined) return `number ${step.number} of this order, then state ${step.state}`;
  const why = partials[order]?.stuck.find((each) => each.place === index)?.why;
  return why ?? (roles[index] === 'blocked' ? 'cannot take effect' : 'not in this order');
}

/** The clients' names, which stay visible when the drawing is scrolled. */
export function clientNames({ rows, height }: CounterexampleLayout, width: number): SVGSVGElement {
  const totalHeight = axisHeight + height + stateHeight;
  const name = (y: number, text: string) =>
    svg('text', { x: width - 12, y, 'text-anchor': 'end', 'dominant-baseline': 'central' }, text);
  return svg(
    'svg',
    { class: 'names', width, height: totalHeight, viewBox: `0 0 ${width} ${totalHeight}` },
    ...rows.map((process, row) =>
      name(axisHeight + row * rowHeight + rowHeight / 2, `client ${process}`),
    ),
    name(axisHeight + height + stateHeight / 2, 'state'),
  );
}

const rowLine = (row: number, width: number): SVGElement => {
  const y = axisHeight + row * rowHeight + rowHeight / 2;
  return svg('line', { x1: 0, x2: width, y1: y, y2: y, class: 'row' });
};

const labelWidth = 78;

/** The time of the first call, and the offsets of other moments that have room for a label. */
function axis({ moments, height, width }: CounterexampleLayout): SVGElement[] {
  const firstNs = moments[0]?.timeNs ?? 0;
  let nextFreeX = 0;
  return moments.flatMap(({ x, timeNs }, i) => {
    const tick = svg('line', {
      x1: x,
      x2: x,
      y1: axisHeight,
      y2: axisHeight + height,
      class: 'tick',
    });
    // A label that would pass the right edge goes to the left of its tick.
    const leftward = x + labelWidth > width + rightMargin;
    if (x - (leftward ? labelWidth : 0) < nextFreeX) return [tick];
    nextFreeX = x + labelWidth;
    const anchor = leftward ? { x: x - 3, 'text-anchor': 'end' } : { x: x + 3 };
    const text =
      i === 0 ? formatTime(firstNs / 1000) : `+${formatDuration((timeNs - firstNs) / 1000)}`;
    return [tick, svg('text', { ...anchor, y: axisHeight - 10, class: 'time' }, text)];
  });
}

function barOf(
  context: Context,
  { operations }: DrawnCounterexample,
  { bars }: CounterexampleLayout,
  index: number,
  onActivate: (index: number) => void,
): DiagramItem {
  const { operation, process, description, outcome, supporting } = operations[index]!;
  const bar = bars[index]!;
  const y = axisHeight + bar.y;
  return diagramItem(
    context.tooltip,
    {
      key: `operation-${index}`,
      at: bar.x,
      names: ['bar', outcome, supporting && 'supporting'],
      lines:
        operation === -1
          ? [`client ${process}: ${description}`]
          : describeOperation(context, operation),
      act: () => onActivate(index),
      pressed: false,
    },
    svg('path', { d: outline(bar.x, y, bar.width, bar.open), class: 'box' }),
    svg(
      'text',
      { x: bar.x + 10, y: y + barHeight / 2, 'dominant-baseline': 'central' },
      description,
    ),
  );
}

/** The SVG path of a bar. If its end is unknown (`open`), its right edge is a zigzag. */
function outline(x: number, y: number, width: number, open: boolean): string {
  const right = x + width;
  const bottom = y + barHeight;
  const tooth = barHeight / 4;
  if (!open) return `M${x} ${y}H${right}V${bottom}H${x}Z`;
  const teeth = [1, 2, 3, 4]
    .map((i) => `L${right - (i % 2 === 1 ? 6 : 0)} ${y + i * tooth}`)
    .join('');
  return `M${x} ${y}H${right}${teeth}H${x}Z`;
}
