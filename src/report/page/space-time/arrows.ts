/**
 * Draws messages as arrows, in the colour of their kind; a lost one is dashed and ends in a cross.
 */
import type { DrawnMessage, SpaceTime } from '../../space-time/model.ts';
import { svg } from '../dom.ts';
import type { Tooltip } from '../tooltip.ts';
import { diagramItem, type DiagramItem } from '../item.ts';
import { arrowHead } from '../shapes.ts';
import { type LabelPosition, positionsAlong } from './labels.ts';
import type { MessageArrow, SpaceTimeLayout } from './layout.ts';
import { describeMessage } from './descriptions.ts';

/** The number of distinct colours. Further kinds of messages share one. */
const colours = 6;

/** The CSS class for a kind of message. Routine ones, such as heartbeats, get the shared colour. */
export const colourOf = ({ kinds }: SpaceTime, kind: number): string =>
  `kind-${kinds[kind]!.routine ? colours : Math.min(kind, colours)}`;

/** Draws an arrow for each visible message. */
export function arrows(
  tooltip: Tooltip,
  diagram: SpaceTime,
  layout: SpaceTimeLayout,
): DiagramItem[] {
  return layout.arrows.flatMap((arrow, i) => {
    if (arrow === undefined) return [];
    const message = diagram.messages[i]!;
    const { x1, y1, x2, y2, end } = arrow;
    const ends = { x1, y1, x2, y2 };
    return [
      diagramItem(
        tooltip,
        {
          key: `message-${i}`,
          at: y1,
          names: ['message', end, colourOf(diagram, message.kind)],
          lines: describeMessage(diagram, message),
        },
        // `reach` is an invisible, wider target for the pointer, and `way` is the visible line.
        svg('line', { ...ends, class: 'reach' }),
        svg('line', { ...ends, class: 'way' }),
        svg('path', { d: headOf(arrow), class: 'head' }),
      ),
    ];
  });
}

/**
 * For each arrow, the possible positions of its label; the text is shorter if there is less room.
 */
export function arrowSpots(
  diagram: SpaceTime,
  layout: SpaceTimeLayout,
): (readonly LabelPosition[])[] {
  return layout.arrows.map((arrow, i) =>
    arrow === undefined
      ? []
      : positionsAlong(arrow, labelCandidates(diagram, diagram.messages[i]!)),
  );
}

function labelCandidates({ kinds }: SpaceTime, { kind, text }: DrawnMessage): string[] {
  const name = kinds[kind]!.name;
  return text === '' ? [name] : [`${name} ${text}`, name];
}

/**
 * A triangle at the receiver, a cross if the message was lost, nothing if it leaves the drawn
 * range.
 */
function headOf({ x1, y1, x2, y2, end }: MessageArrow): string {
  if (end === 'leaves') return '';
  if (end === 'lost') return `M${x2 - 4.5} ${y2 - 4.5}l9 9M${x2 - 4.5} ${y2 + 4.5}l9 -9`;
  return arrowHead({ x: x1, y: y1 }, { x: x2, y: y2 }, 8, 3.4);
}
