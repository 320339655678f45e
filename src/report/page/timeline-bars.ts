/**
 * Draws operations as bars in the timeline's lanes. The outcome has a shape as well as a colour:
 * `ok` is a filled bar, `fail` an outlined one, `info` a hatched one, open at its end, because it
 * may take effect at any later time. Outcomes are stored as 0, 1 and 2, in that order.
 *
 * Bars that are too narrow to see are combined per pixel: the darker a pixel, the larger the share
 * of it that was busy. Failed and unknown operations are drawn on top, so that they are always
 * visible.
 */
import type { PageOperations } from './operations.ts';
import type { TimelineCanvas } from './timeline-draw.ts';
import { firstEndingAfter, gutter } from './timeline-geometry.ts';

export interface Emphasis {
  /** Operations of the selected finding; while there are any, the others are dimmed. */
  readonly inFinding: ReadonlySet<number>;
  readonly selected: number | undefined;
  /** Operations under the pointer in another drawing of the page. */
  readonly pointed: readonly number[];
  readonly isShown: (index: number) => boolean;
}

const barWidthMin = 2.5;

export function drawBars(
  ground: TimelineCanvas,
  operations: PageOperations,
  emphasis: Emphasis,
): void {
  const { pen, geometry } = ground;
  const style = barStyle(ground);
  pen.globalAlpha = emphasis.inFinding.size > 0 ? 0.35 : 1;
  for (const [lane, indexes] of operations.byLane.entries()) {
    const top = geometry.lanesTop + lane * geometry.laneHeight + 1;
    drawLane(ground, operations, { indexes, top, style, isShown: emphasis.isShown });
  }
  pen.globalAlpha = 1;
  for (const index of emphasis.inFinding) emphasise(ground, operations, style, index);
  for (const index of emphasis.pointed) drawFrame(ground, operations, style, index);
  if (emphasis.selected !== undefined) drawFrame(ground, operations, style, emphasis.selected);
  for (const index of emphasis.inFinding) drawMarker(ground, operations, index);
}

interface BarStyle {
  readonly height: number;
  readonly hatch: CanvasPattern | string;
}

function barStyle({ pen, theme, geometry }: TimelineCanvas): BarStyle {
  // The tile of the hatching: diagonal lines that continue across its edges.
  const tile = document.createElement('canvas');
  tile.width = 5;
  tile.height = 5;
  const tilePen = tile.getContext('2d')!;
  tilePen.strokeStyle = theme.info;
  tilePen.lineWidth = 1.4;
  tilePen.beginPath();
  for (const shift of [-5, 0, 5]) {
    tilePen.moveTo(shift, 5);
    tilePen.lineTo(shift + 5, 0);
  }
  tilePen.stroke();
  return {
    height: geometry.laneHeight - 3,
    hatch: pen.createPattern(tile, 'repeat') ?? theme.info,
  };
}

interface Lane {
  readonly indexes: readonly number[];
  readonly top: number;
  readonly style: BarStyle;
  readonly isShown: (index: number) => boolean;
}

function drawLane(ground: TimelineCanvas, operations: PageOperations, lane: Lane): void {
  const { geometry } = ground;
  // For each pixel, how much of it the narrow `ok` bars cover. Each bar adds at least a quarter.
  const busy = new Float32Array(Math.ceil(geometry.width) + 1);
  const notOk: number[] = [];
  const first = firstEndingAfter(lane.indexes, operations.endUs, geometry.window.startUs);
  for (let i = first; i < lane.indexes.length; i++) {
    const index = lane.indexes[i]!;
    if (operations.callUs[index]! > geometry.window.endUs) break;
    if (!lane.isShown(index)) continue;
    const from = geometry.x(operations.callUs[index]!);
    const to = geometry.x(operations.endUs[index]!);
    if (operations.outcome[index] !== 0) notOk.push(index);
    else if (to - from >= barWidthMin) drawBar(ground, operations, lane, index);
    else busy[Math.max(0, Math.floor(from))]! += Math.max(0.25, to - from);
  }
  drawBusy(ground, busy, lane);
  for (const index of notOk) drawBar(ground, operations, lane, index);
}

/**
 * Draws the combined narrow bars in four shades. Adjacent pixels of one shade are one rectangle.
 */
function drawBusy({ pen, theme }: TimelineCanvas, busy: Float32Array, { top, style }: Lane): void {
  const alpha = pen.globalAlpha;
  pen.fillStyle = theme.ok;
  const level = (x: number) => Math.ceil(Math.min(1, busy[x] ?? 0) * 4);
  for (let x = gutter; x < busy.length;) {
    const from = x;
    const shade = level(x);
    while (x < busy.length && level(x) === shade) x++;
    if (shade === 0) continue;
    pen.globalAlpha = alpha * (0.4 + 0.15 * shade);
    pen.fillRect(from, top, x - from, style.height);
  }
  pen.globalAlpha = alpha;
}

function drawBar(
  { pen, theme, geometry }: TimelineCanvas,
  operations: PageOperations,
  { top, style }: Pick<Lane, 'top' | 'style'>,
  index: number,
): void {
  const from = Math.max(gutter - 4, geometry.x(operations.callUs[index]!));
  const to = Math.min(geometry.width + 4, geometry.x(operations.endUs[index]!));
  const width = Math.max(barWidthMin, to - from);
  switch (operations.outcome[index]!) {
    case 0:
      pen.fillStyle = theme.ok;
      pen.fillRect(from, top, Math.max(1, width - 0.5), style.height);
      break;
    case 1:
      pen.fillStyle = theme.surface;
      pen.fillRect(from, top, width, style.height);
      pen.strokeStyle = theme.fail;
      pen.lineWidth = 1.2;
      pen.strokeRect(from + 0.6, top + 0.6, width - 1.2, style.height - 1.2);
      break;
    default:
      drawUnknown({ pen, theme, geometry }, { from, top, width, style });
  }
  drawLabel({ pen, theme, geometry }, operations, { from, top, width, style }, index);
}

interface Box {
  readonly from: number;
  readonly top: number;
  readonly width: number;
  readonly style: BarStyle;
}

/** Hatched, with an edge at its start and none at its end. */
function drawUnknown({ pen, theme }: TimelineCanvas, { from, top, width, style }: Box): void {
  pen.fillStyle = theme.surface;
  pen.fillRect(from, top, width, style.height);
  pen.fillStyle = style.hatch;
  pen.fillRect(from, top, width, style.height);
  pen.fillStyle = theme.info;
  pen.fillRect(from, top, 1.6, style.height);
}

/** The operation's description, if the bar is large enough. */
function drawLabel(
  { pen, theme }: TimelineCanvas,
  operations: PageOperations,
  { from, top, width, style }: Box,
  index: number,
): void {
  if (width < 46 || style.height < 11) return;
  const { text, outcome } = operations;
  const value = text(index, outcome[index] === 0 ? 'results' : 'inputs') || text(index, 'inputs');
  const label = `${text(index, 'functions')} ${value}`;
  const left = Math.max(from, gutter) + 4;
  const room = from + width - left - 4;
  if (pen.measureText(label).width > room) return;
  // Text on hatching needs a plain background.
  if (outcome[index] === 2) {
    pen.fillStyle = theme.surface;
    pen.fillRect(left - 2, top + 1, pen.measureText(label).width + 4, style.height - 2);
  }
  pen.fillStyle = outcome[index] === 0 ? theme.surface : theme.ink;
  pen.textAlign = 'left';
  pen.fillText(label, left, top + style.height / 2 + 0.5);
}

/** Redraws an operation of the selected finding at full opacity, with an outline. */
function emphasise(
  ground: TimelineCanvas,
  operations: PageOperations,
  style: BarStyle,
  index: number,
): void {
  const { pen, theme, geometry } = ground;
  const top = geometry.lanesTop + operations.lane[index]! * geometry.laneHeight + 1;
  const from = geometry.x(operations.callUs[index]!);
  const to = geometry.x(operations.endUs[index]!);
  if (to < gutter || from > geometry.width) return;
  drawBar(ground, operations, { top, style }, index);
  pen.strokeStyle = theme.invalid;
  pen.lineWidth = 1.5;
  pen.strokeRect(from - 1, top - 1, Math.max(barWidthMin, to - from) + 2, style.height + 2);
}

/** A marker above the bar that is visible at any zoom. */
function drawMarker(
  { pen, theme, geometry }: TimelineCanvas,
  operations: PageOperations,
  index: number,
): void {
  const x = geometry.x(operations.callUs[index]!);
  const top = geometry.lanesTop + operations.lane[index]! * geometry.laneHeight;
  pen.fillStyle = theme.invalid;
  pen.beginPath();
  pen.moveTo(x + 1, top);
  pen.lineTo(x - 3.5, top - 6);
  pen.lineTo(x + 5.5, top - 6);
  pen.fill();
}

/** Redraws a selected or pointed operation with a frame in the accent colour. */
function drawFrame(
  ground: TimelineCanvas,
  operations: PageOperations,
  style: BarStyle,
  index: number,
): void {
  const { pen, theme, geometry } = ground;
  const top = geometry.lanesTop + operations.lane[index]! * geometry.laneHeight + 1;
  const from = geometry.x(operations.callUs[index]!);
  const to = geometry.x(operations.endUs[index]!);
  drawBar(ground, operations, { top, style }, index);
  pen.strokeStyle = theme.surface;
  pen.lineWidth = 5;
  const box = [from - 2, top - 2, Math.max(barWidthMin, to - from) + 4, style.height + 4] as const;
  pen.strokeRect(...box);
  pen.strokeStyle = theme.accent;
  pen.lineWidth = 2.5;
  pen.strokeRect(...box);
}
