/**
 * Draws the nodes' trace events on their lines, as in the timeline: a filled diamond if a node took
 * a role such as leader, a hollow one if it lost it, and a dot for all others. Evidence of the
 * finding has a ring.
 */
import type { DrawnEvent, SpaceTime } from '../../space-time/model.ts';
import { svg } from '../dom.ts';
import type { Tooltip } from '../tooltip.ts';
import { diagramItem, type DiagramItem } from '../item.ts';
import { type LabelPosition, positionsBeside } from './labels.ts';
import type { SpaceTimeLayout } from './layout.ts';
import { describeEvent } from './descriptions.ts';

export function events(
  tooltip: Tooltip,
  diagram: SpaceTime,
  layout: SpaceTimeLayout,
): DiagramItem[] {
  return diagram.events.map((event, i) => {
    const [x, y] = positionOf(event, layout);
    return diagramItem(
      tooltip,
      {
        key: `event-${i}`,
        at: y,
        names: ['event', event.evidence && 'evident'],
        lines: describeEvent(event),
      },
      ...(event.evidence ? [svg('circle', { cx: x, cy: y, r: 9, class: 'ring' })] : []),
      svg('circle', { cx: x, cy: y, r: 9, class: 'reach' }),
      signOf(event.role?.change, x, y),
    );
  });
}

const labelWidthMax = 230;

/** For each event, the possible positions of its label, to the right of its line. */
export function eventSpots(
  diagram: SpaceTime,
  layout: SpaceTimeLayout,
): (readonly LabelPosition[])[] {
  const { width } = layout;
  return diagram.events.map((event) => {
    const [x, y] = positionOf(event, layout);
    const room = Math.min(labelWidthMax, width - x - 20);
    const fullLabel =
      event.description === '' ? event.event : `${event.event} ${event.description}`;
    return positionsBeside(x + (event.evidence ? 13 : 9), y, [fullLabel, event.event], room);
  });
}

const positionOf = (
  { lifeline, timeUs }: DrawnEvent,
  { xs, y }: SpaceTimeLayout,
): [number, number] => [xs[lifeline]!, y(timeUs)];

/** A diamond for a change of role, a dot for any other event. */
export function signOf(role: 'taken' | 'lost' | undefined, x: number, y: number): SVGElement {
  if (role === undefined) return svg('circle', { cx: x, cy: y, r: 3.5, class: 'dot' });
  return svg('path', {
    d: `M${x} ${y - 6}L${x + 6} ${y}L${x} ${y + 6}L${x - 6} ${y}Z`,
    class: role === 'lost' ? 'diamond hollow' : 'diamond',
  });
}
