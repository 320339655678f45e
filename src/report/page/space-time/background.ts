/**
 * Draws the background of a space-time diagram: the time axis, the lifelines, the breaks where time
 * is compressed, the active faults and the periods in which nodes were down.
 */
import type { Report } from '../../model.ts';
import type { SpaceTime } from '../../space-time/model.ts';
import { svg } from '../dom.ts';
import { formatDuration, formatTime } from '../format.ts';
import type { Tooltip } from '../tooltip.ts';
import { diagramItem, type DiagramItem } from '../item.ts';
import { truncateLabel } from '../cut.ts';
import { axisWidth, type SpaceTimeLayout, stripWidth } from './layout.ts';
import { type Break, ticksOf } from './scale.ts';
import { describeFault, describeOutage } from './descriptions.ts';

const tickSpacing = 46;

export function axis({ scale, top, width }: SpaceTimeLayout): SVGElement[] {
  const ticks = ticksOf(scale, tickSpacing);
  const stepUs = ticks.every(({ us }) => us % 100 === 0) ? 100 : 1;
  return ticks.flatMap(({ us, y }) => [
    svg('line', { x1: axisWidth - 4, x2: width, y1: top + y, y2: top + y, class: 'tick' }),
    svg('text', { x: axisWidth - 10, y: top + y, class: 'time' }, formatTime(us, stepUs)),
  ]);
}

/** Draws the vertical lines, solid where time is to scale. `breaks` fills the gaps with dots. */
export function lifelines({ xs, top, bottom, scale }: SpaceTimeLayout): SVGElement[] {
  const gaps = scale.breaks.map((each) => dottedPart(top, each));
  const starts = [top - 8, ...gaps.map(({ y2 }) => y2)];
  const ends = [...gaps.map(({ y1 }) => y1), bottom + 8];
  return xs.map((x, i) =>
    svg('path', {
      d: starts.map((y, part) => `M${x} ${y}V${ends[part]}`).join(''),
      class: i === 0 ? 'lifeline of-clients' : 'lifeline',
    }),
  );
}

/** Dots on the lines where time is shortened, with the duration. */
export const breaks = (layout: SpaceTimeLayout): SVGElement[] =>
  layout.scale.breaks.map((each) => drawBreak(layout, each));

function drawBreak({ top, xs }: SpaceTimeLayout, each: Break): SVGElement {
  const part = dottedPart(top, each);
  const label = `⋮ ${formatDuration(each.lengthUs)}`;
  return svg(
    'g',
    { class: 'break' },
    ...xs.map((x) => svg('line', { x1: x, x2: x, ...part, class: 'dots' })),
    svg('text', { x: axisWidth - 10, y: (part.y1 + part.y2) / 2, class: 'time' }, label),
  );
}

/** The vertical extent of the dots, in the middle of a break. */
function dottedPart(top: number, each: Break): { y1: number; y2: number } {
  const middle = top + (each.top + each.bottom) / 2;
  const half = Math.min(11, (each.bottom - each.top) / 2 - 2);
  return { y1: middle - half, y2: middle + half };
}

/** A strip for each fault while it was active, and a line across at its start and end. */
export function faultStrips(
  tooltip: Tooltip,
  report: Report,
  diagram: SpaceTime,
  layout: SpaceTimeLayout,
): DiagramItem[] {
  const { y, stripsLeft, width } = layout;
  const { startUs, endUs } = diagram.range;
  return diagram.faults.map((faultIndex, i) => {
    const fault = report.faults[faultIndex]!;
    const top = y(Math.max(fault.startUs, startUs));
    const bottom = y(Math.min(fault.endUs, endUs));
    const x = stripsLeft + i * stripWidth;
    const height = Math.max(3, bottom - top);
    const edges = [
      ...(fault.startUs >= startUs ? [top] : []),
      ...(fault.endUs <= endUs ? [bottom] : []),
    ];
    const text = truncateLabel(`${fault.family}: ${fault.cut ?? fault.label}`, height - 12);
    return diagramItem(
      tooltip,
      { key: `fault-${i}`, at: top, names: ['fault', fault.outcome], lines: describeFault(fault) },
      svg('rect', { x, y: top, width: width - x, height, class: 'tint' }),
      ...edges.map((edgeY) =>
        svg('line', { x1: x, x2: width, y1: edgeY, y2: edgeY, class: 'edge' }),
      ),
      svg('rect', { x: x + 0.5, y: top, width: stripWidth - 5, height, rx: 3, class: 'strip' }),
      svg('text', { transform: `translate(${x + 7.5} ${top + 8}) rotate(90)` }, text),
    );
  });
}

/** A hatched section of a node's line while it is down, with the reason if there is room. */
export const outages = (
  tooltip: Tooltip,
  diagram: SpaceTime,
  layout: SpaceTimeLayout,
): DiagramItem[] =>
  diagram.outages.map((outage, i) => {
    const { startUs, endUs } = diagram.range;
    const x = layout.xs[diagram.lifelines.indexOf(outage.node)]!;
    const top = layout.y(Math.max(outage.startUs, startUs));
    const height = Math.max(4, layout.y(Math.min(outage.endUs, endUs)) - top);
    return diagramItem(
      tooltip,
      { key: `outage-${i}`, at: top, names: ['outage'], lines: describeOutage(outage) },
      svg('rect', { x: x - 9, y: top, width: 18, height, rx: 3 }),
      ...(height > 34
        ? [svg('text', { transform: `translate(${x} ${top + 8}) rotate(90)` }, outage.how)]
        : []),
    );
  });
