/**
 * Draws a band on a node's line in a space-time diagram while the node believed that it was the
 * leader.
 */
import type { Report } from '../../model.ts';
import type { Leadership } from '../../node-model.ts';
import type { SpaceTime } from '../../space-time/model.ts';
import { svg } from '../dom.ts';
import type { SpaceTimeLayout } from './layout.ts';

export const leadersIn = ({ leaders }: Report, { range, lifelines }: SpaceTime): Leadership[] =>
  leaders.filter(
    ({ node, startUs, endUs }) =>
      lifelines.includes(node) && startUs < range.endUs && endUs > range.startUs,
  );

export const leaderBands = (
  report: Report,
  diagram: SpaceTime,
  { xs, y }: SpaceTimeLayout,
): SVGElement[] =>
  leadersIn(report, diagram).map(({ node, startUs, endUs }) => {
    const x = xs[diagram.lifelines.indexOf(node)]! - 4;
    const top = y(Math.max(startUs, diagram.range.startUs));
    const height = Math.max(1, y(Math.min(endUs, diagram.range.endUs)) - top);
    return svg('rect', { x, y: top, width: 8, height, class: 'leadership' });
  });
