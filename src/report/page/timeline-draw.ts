/**
 * Draws the timeline's background: time axis, phases, fault bands, trace events, lanes and their
 * names. `gutter` is the width of the column of names on the left.
 */
import type { Report } from '../model.ts';
import type { Mark } from '../time-model.ts';
import { formatTime, ticks } from './format.ts';
import type { Theme } from './theme.ts';
import type { PageOperations } from './operations.ts';
import { laneLabel, type Geometry, gutter } from './timeline-geometry.ts';

/** What every function that draws on the timeline needs. */
export interface TimelineCanvas {
  readonly pen: CanvasRenderingContext2D;
  readonly theme: Theme;
  readonly geometry: Geometry;
}

export function drawBackground(
  ground: TimelineCanvas,
  report: Report,
  operations: PageOperations,
): void {
  const { pen, theme, geometry } = ground;
  pen.clearRect(0, 0, geometry.width, geometry.height);
  pen.font = `11px ${theme.font}`;
  pen.textBaseline = 'middle';
  drawLanes(ground, operations);
  clipped(ground, () => {
    drawFaultBands(ground, report);
    drawAxis(ground);
    drawPhases(ground, report);
    drawFaultLabels(ground, report);
    drawMarks(ground, report);
  });
  drawRowNames(ground);
}

/** Draws with clipping, so that the area to the left of the lanes stays unchanged. */
export function clipped({ pen, geometry }: TimelineCanvas, draw: () => void): void {
  pen.save();
  pen.beginPath();
  pen.rect(gutter, 0, geometry.width - gutter, geometry.height);
  pen.clip();
  draw();
  pen.restore();
}

function drawLanes({ pen, theme, geometry }: TimelineCanvas, operations: PageOperations): void {
  pen.textAlign = 'right';
  // A label is 12 pixels high, so with lower lanes only every n-th has one.
  const labelEvery = Math.ceil(12 / geometry.laneHeight);
  for (const [lane, indexes] of operations.byLane.entries()) {
    const top = geometry.lanesTop + lane * geometry.laneHeight;
    pen.fillStyle = theme.line;
    pen.fillRect(gutter, top + geometry.laneHeight - 0.5, geometry.width - gutter, 0.5);
    if (lane % labelEvery !== 0) continue;
    pen.fillStyle = theme.muted;
    const name = laneLabel(operations, indexes, geometry.window);
    // If the name does not fit, drop the word `client`. Cutting it could shorten a number, which
    // would name another client.
    const fits = pen.measureText(name).width <= gutter - 12;
    const label = fits ? name : name.replace('client ', '');
    pen.fillText(label, gutter - 8, top + geometry.laneHeight / 2, gutter - 12);
  }
}

function drawRowNames({ pen, theme, geometry }: TimelineCanvas): void {
  pen.textAlign = 'right';
  pen.fillStyle = theme.muted;
  const name = (text: string, top: number) =>
    pen.fillText(fitText(pen, text, gutter - 12), gutter - 8, top + geometry.rowHeight / 2);
  name('phase', geometry.phasesTop);
  for (const [i, family] of geometry.families.entries())
    name(family, geometry.faultsTop + i * geometry.rowHeight);
  if (geometry.marksTop !== undefined)
    name(geometry.nodes.length > 0 ? 'events' : 'nodes', geometry.marksTop);
}

function drawAxis({ pen, theme, geometry }: TimelineCanvas): void {
  const { stepUs, at: tickTimesUs } = ticks(
    geometry.window.startUs,
    geometry.window.endUs,
    (geometry.width - gutter) / 90,
  );
  pen.textAlign = 'center';
  for (const us of tickTimesUs) {
    const x = Math.round(geometry.x(us));
    pen.fillStyle = theme.line;
    pen.fillRect(x, 18, 1, geometry.height - 18);
    pen.fillStyle = theme.muted;
    const text = formatTime(us, stepUs);
    const half = pen.measureText(text).width / 2;
    pen.fillText(text, Math.min(Math.max(x, gutter + half), geometry.width - half - 2), 9);
  }
}

function drawPhases({ pen, theme, geometry }: TimelineCanvas, report: Report): void {
  pen.textAlign = 'left';
  for (const phase of report.phases) {
    const from = geometry.x(phase.startUs);
    const to = geometry.x(phase.endUs);
    if (to < gutter || from > geometry.width) continue;
    pen.fillStyle = theme.line;
    pen.fillRect(from, geometry.phasesTop, 1, geometry.height - geometry.phasesTop);
    pen.fillStyle = theme.muted;
    const left = Math.max(from, gutter);
    pen.fillText(
      fitText(pen, phase.name, to - left - 8),
      left + 5,
      geometry.phasesTop + geometry.rowHeight / 2,
    );
  }
}

/**
 * Draws a faint, full-height band for each fault, so that operations stay readable. A fault that
 * was unconfirmed or ineffective is paler.
 */
function drawFaultBands({ pen, theme, geometry }: TimelineCanvas, report: Report): void {
  for (const fault of report.faults) {
    const from = geometry.x(fault.startUs);
    const to = geometry.x(fault.endUs);
    if (fault.outcome === 'skipped' || to < gutter || from > geometry.width) continue;
    const top = geometry.faultsTop + geometry.families.indexOf(fault.family) * geometry.rowHeight;
    pen.globalAlpha = fault.outcome === 'installed' ? 1 : 0.5;
    pen.fillStyle = theme.fault;
    pen.fillRect(from, top, Math.max(1, to - from), geometry.height - top);
    pen.globalAlpha = 1;
  }
}

function drawFaultLabels({ pen, theme, geometry }: TimelineCanvas, report: Report): void {
  pen.textAlign = 'left';
  // Faults of a family may overlap, so a label ends where the next one begins.
  const nextStarts = new Map<string, number>();
  for (const fault of report.faults.toReversed()) {
    const from = geometry.x(fault.startUs);
    const to = geometry.x(fault.endUs);
    if (to < gutter || from > geometry.width) continue;
    const top = geometry.faultsTop + geometry.families.indexOf(fault.family) * geometry.rowHeight;
    const left = Math.max(from, gutter);
    pen.strokeStyle = theme.faultInk;
    pen.fillStyle = theme.faultInk;
    pen.setLineDash(fault.outcome === 'installed' ? [] : [3, 3]);
    pen.strokeRect(from + 0.5, top + 3.5, Math.max(2, to - from - 1), geometry.rowHeight - 7);
    pen.setLineDash([]);
    const right = Math.min(to, nextStarts.get(fault.family) ?? to);
    nextStarts.set(fault.family, from);
    const outcomeSuffix = fault.outcome === 'installed' ? '' : ` (${fault.outcome})`;
    pen.fillText(
      fitText(pen, `${fault.label}${outcomeSuffix}`, right - left - 10),
      left + 5,
      top + geometry.rowHeight / 2,
    );
  }
}

/** A filled diamond if a node took a role, a hollow one if it lost it, a dot for all others. */
function drawMarks({ pen, theme, geometry }: TimelineCanvas, report: Report): void {
  if (geometry.marksTop === undefined) return;
  const middle = geometry.marksTop + geometry.rowHeight / 2;
  pen.textAlign = 'left';
  pen.fillStyle = theme.ink;
  pen.strokeStyle = theme.ink;
  const xs = report.marks.map((mark) => geometry.x(mark.timeUs));
  // Hundreds of diamonds would merge into one bar, so they become ticks until the reader zooms in.
  const isCrowded =
    xs.filter((x) => x >= gutter && x <= geometry.width).length > geometry.width / 6;
  for (const [i, mark] of report.marks.entries()) {
    const x = xs[i]!;
    if (x < gutter - 6 || x > geometry.width + 6) continue;
    if (isCrowded) {
      pen.fillRect(x, middle - 3, 0.5, 6);
      continue;
    }
    pen.beginPath();
    if (mark.role !== undefined) diamond(pen, x, middle);
    else pen.arc(x, middle, 1.5, 0, 2 * Math.PI);
    if (mark.role?.change === 'lost') pen.stroke();
    else pen.fill();
    const room = (xs[i + 1] ?? Infinity) - x;
    if (mark.role?.change === 'taken' && room > pen.measureText(mark.node).width + 14)
      pen.fillText(mark.node, x + 7, middle);
  }
}

/**
 * The events that are evidence of the selected finding: a line through all lanes, labelled at the
 * bottom.
 */
export function drawEvidence(
  { pen, theme, geometry }: TimelineCanvas,
  events: readonly Mark[],
): void {
  pen.strokeStyle = theme.invalid;
  pen.fillStyle = theme.invalid;
  pen.lineWidth = 1.5;
  pen.setLineDash([4, 3]);
  for (const [i, { timeUs, node, event }] of events.entries()) {
    const x = geometry.x(timeUs);
    if (x < gutter || x > geometry.width) continue;
    pen.beginPath();
    pen.moveTo(x, geometry.phasesTop);
    pen.lineTo(x, geometry.height);
    pen.stroke();
    const label = `${node} ${event}`;
    // Labels take turns on four lines, so that those of close events do not overlap.
    const y = geometry.lanesTop + 8 + (i % 4) * 14;
    const width = pen.measureText(label).width;
    const left = x + width + 12 > geometry.width ? x - width - 9 : x + 5;
    pen.fillStyle = theme.surface;
    pen.fillRect(left - 2, y - 7, width + 4, 14);
    pen.fillStyle = theme.invalid;
    pen.textAlign = 'left';
    pen.fillText(label, left, y);
  }
  pen.setLineDash([]);
}

function diamond(pen: CanvasRenderingContext2D, x: number, y: number): void {
  pen.moveTo(x, y - 4.5);
  pen.lineTo(x + 4.5, y);
  pen.lineTo(x, y + 4.5);
  pen.lineTo(x - 4.5, y);
  pen.closePath();
}

/** The text if it fits, a shortened one if enough of it does, otherwise an empty string. */
export function fitText(pen: CanvasRenderingContext2D, text: string, width: number): string {
  if (pen.measureText(text).width <= width) return text;
  const letters = Math.floor((text.length * width) / pen.measureText(text).width) - 1;
  return letters >= 3 ? `${text.slice(0, letters)}…` : '';
}
