/**
 * Draws the transactions of an anomaly as boxes, and their dependencies as arrows with kind and
 * key.
 */
import type { DrawnDependency, DrawnTransaction, DrawnTransactions } from '../../evidence-model.ts';
import { type Context, describeOperation } from '../context.ts';
import { svg } from '../dom.ts';
import { diagramItem, type DiagramItem } from '../item.ts';
import { outcomeSigns, outcomeNames } from '../operations.ts';
import { arrowHead } from '../shapes.ts';
import {
  type DependencyArrow,
  type TransactionBox,
  headHeight,
  labelHeight,
  labelOf,
  type TransactionsLayout,
  lineHeight,
} from './layout.ts';

export interface TransactionsPicture {
  readonly drawing: SVGSVGElement;
  /** One for each transaction. */
  readonly items: readonly DiagramItem[];
  /** One for each dependency. */
  readonly arrows: readonly SVGGElement[];
}

export function drawTransactions(
  context: Context,
  { transactions, dependencies }: DrawnTransactions,
  layout: TransactionsLayout,
  onActivate: (transaction: number) => void,
): TransactionsPicture {
  const { width, height } = layout;
  const items = transactions.map((transaction, index) =>
    boxOf(context, transaction, layout.boxes[index]!, { index, act: () => onActivate(index) }),
  );
  const arrows = dependencies.map((dependency, i) => arrowOf(dependency, layout.arrows[i]!));
  const drawing = svg(
    'svg',
    { width, height, viewBox: `0 0 ${width} ${height}` },
    ...items.map(({ element }) => element),
    ...arrows,
  );
  return { drawing, items, arrows };
}

function boxOf(
  context: Context,
  { operation, name, process, outcome, micros }: DrawnTransaction,
  { x, y, width, height, lines }: TransactionBox,
  { index, act }: { readonly index: number; readonly act: () => void },
): DiagramItem {
  const details = operation === -1 ? micros : describeOperation(context, operation).slice(1);
  const sign = outcomeSigns[outcomeNames.indexOf(outcome)];
  // How many letters of 7.3 pixels fit between the box's paddings.
  const letters = Math.floor((width - 20) / 7.3);
  return diagramItem(
    context.tooltip,
    {
      key: `transaction-${index}`,
      at: index,
      names: ['transaction', outcome],
      lines: [`${name}: ${micros.join(' · ')}`, ...details],
      act,
      pressed: false,
    },
    svg('rect', { x, y, width, height, rx: 6, class: 'box' }),
    svg(
      'text',
      { x: x + 10, y: y + headHeight / 2 + 1, class: 'head' },
      `${name} ${sign} client ${process}`,
    ),
    ...lines.map(({ text, micro }, i) =>
      svg(
        'text',
        {
          x: x + 10,
          y: y + headHeight + i * lineHeight + lineHeight / 2,
          class: 'micro',
          'data-micro': micro,
        },
        text.length > letters ? `${text.slice(0, letters - 1)}…` : text,
      ),
    ),
  );
}

const arrowOf = (
  dependency: DrawnDependency,
  { points, label, labelWidth }: DependencyArrow,
): SVGGElement => {
  const polyline = points.map(({ x, y }) => `${x},${y}`).join(' ');
  return svg(
    'g',
    { class: `dependency ${dependency.because}`, 'aria-hidden': 'true' },
    svg('polyline', { points: polyline, class: 'reach' }),
    svg('polyline', { points: polyline, class: 'way' }),
    svg('path', { d: arrowHead(points.at(-2)!, points.at(-1)!, 10, 4.5), class: 'tip' }),
    svg('rect', {
      x: label.x - labelWidth / 2,
      y: label.y - labelHeight / 2,
      width: labelWidth,
      height: labelHeight,
      rx: labelHeight / 2,
    }),
    svg('text', { x: label.x, y: label.y, 'text-anchor': 'middle' }, labelOf(dependency)),
  );
};
