/** The names above a diagram's lines; they stay visible while it is scrolled. */
import { shortened } from '../../../core/text/visible-text.ts';
import type { ReportRole } from '../../model.ts';
import type { SpaceTime } from '../../space-time/model.ts';
import { svg } from '../dom.ts';
import { axisWidth, type SpaceTimeLayout } from './layout.ts';

export const headerHeight = 30;

/** As wide as the diagram below it. A band joins the names of the nodes of one role. */
export function header(
  { lifelines }: SpaceTime,
  { width, xs, bars, lanesLeft }: SpaceTimeLayout,
  roles: readonly ReportRole[] = [],
) {
  const middle = headerHeight / 2;
  const bands = roles
    .map(({ nodes }) => xs.filter((_, i) => nodes.includes(lifelines[i]!)))
    .filter((roleXs) => roleXs.length > 1)
    .map((roleXs) =>
      svg('line', { x1: roleXs[0]!, x2: roleXs.at(-1)!, y1: middle, y2: middle, class: 'role' }),
    );
  return svg(
    'svg',
    { width, height: headerHeight, viewBox: `0 0 ${width} ${headerHeight}` },
    svg('text', { x: axisWidth - 10, y: middle, class: 'time' }, 'time'),
    ...(bars.length === 0
      ? []
      : [svg('text', { x: lanesLeft, y: middle, class: 'of-lanes' }, 'operations')]),
    ...bands,
    ...xs.map((x, i) => {
      const name = shortened(lifelines[i]!, 13);
      const half = Math.max(20, name.length * 3.8 + 10);
      return svg(
        'g',
        { class: 'name' },
        svg('rect', { x: x - half, y: 4, width: 2 * half, height: headerHeight - 8, rx: 5 }),
        svg('text', { x, y: middle }, name),
      );
    }),
  );
}
