/**
 * Places the labels of a diagram beside its arrows and marks: as many as fit without overlapping,
 * and preferably not on an arrow. The tooltip has the text of the others.
 */
import { truncateLabel, letterWidth, lettersMin } from '../cut.ts';

export interface LabelBox {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** A possible position of a label; `box` is the area that it covers. */
export interface LabelPosition {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  /** Rotation in degrees, clockwise, around the point. */
  readonly rotation: number;
  readonly box: LabelBox;
}

export interface LineSegment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/**
 * Places labels greedily, in order. Each gets the free candidate position that the fewest lines
 * cross, or the first of equally good ones; undefined if none is free.
 */
export function placeLabels(
  candidates: readonly (readonly LabelPosition[])[],
  lines: readonly LineSegment[],
): (LabelPosition | undefined)[] {
  const taken: LabelBox[] = [];
  return candidates.map((spots) => {
    const free = spots.filter(({ box }) => !taken.some((each) => overlaps(each, box)));
    const crossings = free.map(({ box }) => lines.filter((line) => crosses(line, box)).length);
    const spot = free[crossings.indexOf(Math.min(...crossings))];
    if (spot !== undefined) taken.push(spot.box);
    return spot;
  });
}

const lineHeight = 11;
/** The distance from an arrow to the middle of its label. */
const labelOffset = 7;
/** Where a label may go: at a share of the arrow's length, above (1) or below (-1) it. */
const anchors = [0.5, 0.3, 0.7].flatMap((share) => [
  { share, side: 1 },
  { share, side: -1 },
]);

/** Positions along an arrow: above and below its middle, then closer to its start and its end. */
export function positionsAlong(
  { x1, y1, x2, y2 }: LineSegment,
  variants: readonly string[],
): LabelPosition[] {
  const length = Math.hypot(x2 - x1, y2 - y1);
  const forward = x2 >= x1;
  // The angle is measured from left to right, so that the text is never upside down.
  const angle = Math.atan2((forward ? 1 : -1) * (y2 - y1), Math.abs(x2 - x1));
  return fittingVariants(variants, length - 26).flatMap((text) =>
    anchors.flatMap(({ share, side }) => {
      const halfTextWidth = (text.length * letterWidth) / 2;
      // Skip a position where the label would come within 10 pixels of an end of the arrow.
      if (Math.min(share, 1 - share) * length < halfTextWidth + 10) return [];
      const x = x1 + share * (x2 - x1) + side * labelOffset * Math.sin(angle);
      const y = y1 + share * (y2 - y1) - side * labelOffset * Math.cos(angle);
      const halfHeight = halfTextWidth * Math.abs(Math.sin(angle)) + lineHeight / 2;
      const halfWidth = halfTextWidth * Math.cos(angle) + 4;
      const box = {
        left: x - halfWidth,
        right: x + halfWidth,
        top: y - halfHeight,
        bottom: y + halfHeight,
      };
      return [{ text, x, y, rotation: (angle * 180) / Math.PI, box }];
    }),
  );
}

/** Horizontal positions next to a mark: to its right, then a line higher and a line lower. */
export function positionsBeside(
  x: number,
  y: number,
  variants: readonly string[],
  room: number,
): LabelPosition[] {
  return fittingVariants(variants, room).flatMap((text) =>
    [0, -lineHeight, lineHeight].map((shift) => ({
      text,
      x,
      y: y + shift,
      rotation: 0,
      box: {
        left: x - 8,
        right: x + text.length * letterWidth,
        top: y + shift - lineHeight / 2,
        bottom: y + shift + lineHeight / 2,
      },
    })),
  );
}

/**
 * Given variants of a label from longest to shortest, returns those that fit. A truncated variant
 * is kept only if it is still clearly longer than the next one.
 */
function fittingVariants(variants: readonly string[], room: number): string[] {
  return variants
    .map((text, i) => {
      const short = truncateLabel(text, room);
      const next = variants[i + 1] ?? '';
      return short === text || short.length > next.length + lettersMin || next === '' ? short : '';
    })
    .filter((text) => text !== '');
}

const overlaps = (a: LabelBox, b: LabelBox): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/**
 * Whether a line crosses a box: the part of the line within the box's width overlaps its height.
 */
function crosses({ x1, y1, x2, y2 }: LineSegment, box: LabelBox): boolean {
  const from = Math.max(box.left, Math.min(x1, x2));
  const to = Math.min(box.right, Math.max(x1, x2));
  if (from > to) return false;
  const slope = x1 === x2 ? 0 : (y2 - y1) / (x2 - x1);
  const [a, b] = x1 === x2 ? [y1, y2] : [y1 + slope * (from - x1), y1 + slope * (to - x1)];
  return Math.max(a, b) > box.top && Math.min(a, b) < box.bottom;
}
