/**
 * The drawing of the diagram, from back to front: background, bars, arrows, events, and finally the
 * labels that fit.
 */
import type { SpaceTime } from '../../space-time/model.ts';
import type { Context } from '../context.ts';
import { svg } from '../dom.ts';
import { arrowSpots, arrows, colourOf } from './arrows.ts';
import { callBars, callLinks } from './call-bars.ts';
import { eventSpots, events } from './events.ts';
import { axis, breaks, faultStrips, lifelines, outages } from './background.ts';
import type { DiagramItem } from '../item.ts';
import { hatching } from '../shapes.ts';
import { placeLabels, type LabelPosition } from './labels.ts';
import type { SpaceTimeLayout } from './layout.ts';
import { leaderBands } from './leaders.ts';

export interface SpaceTimePicture {
  readonly drawing: SVGSVGElement;
  /** From top to bottom. */
  readonly items: readonly DiagramItem[];
}

export function drawSpaceTime(
  context: Context,
  diagram: SpaceTime,
  layout: SpaceTimeLayout,
): SpaceTimePicture {
  const { tooltip, report } = context;
  const strips = faultStrips(tooltip, report, diagram, layout);
  const down = outages(tooltip, diagram, layout);
  const sent = arrows(tooltip, diagram, layout);
  const marks = events(tooltip, diagram, layout);
  const bars = callBars(context, layout);
  const items = [...strips, ...down, ...sent, ...marks, ...bars];
  const elements = (group: readonly DiagramItem[]) => group.map(({ element }) => element);
  const { width, height } = layout;
  const drawing = svg(
    'svg',
    { width, height, viewBox: `0 0 ${width} ${height}` },
    hatching('outage-hatch', 5, 1.6),
    ...elements(strips),
    ...axis(layout),
    ...leaderBands(report, diagram, layout),
    ...lifelines(layout),
    ...breaks(layout),
    ...elements(down),
    ...callLinks(layout),
    ...elements(sent),
    ...labels(diagram, layout),
    ...elements(marks),
    ...elements(bars),
  );
  return { drawing, items: items.toSorted((a, b) => a.position - b.position) };
}

/**
 * Draws the labels that fit. Those of the evidence get their positions first, then those of other
 * events, of lost messages, and of other messages.
 */
function labels(diagram: SpaceTime, layout: SpaceTimeLayout): SVGElement[] {
  const all = [
    ...eventSpots(diagram, layout).map((spots, i) => ({
      spots,
      names: diagram.events[i]!.evidence ? 'of-event evident' : 'of-event',
      rank: diagram.events[i]!.evidence ? 0 : 1,
    })),
    ...arrowSpots(diagram, layout).map((spots, i) => ({
      spots,
      names: colourOf(diagram, diagram.messages[i]!.kind),
      rank: layout.arrows[i]?.end === 'lost' ? 2 : 3,
    })),
  ].toSorted((a, b) => a.rank - b.rank);
  const lines = layout.arrows.filter((arrow) => arrow !== undefined);
  return placeLabels(
    all.map(({ spots }) => spots),
    lines,
  ).flatMap((spot, i) => (spot === undefined ? [] : [drawLabel(spot, all[i]!.names)]));
}

const drawLabel = ({ text, x, y, rotation }: LabelPosition, classes: string): SVGElement =>
  svg(
    'text',
    {
      class: `words ${classes}`,
      'aria-hidden': 'true',
      transform: `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${rotation.toFixed(2)})`,
    },
    text,
  );
