/**
 * Draws on top of the uPlot charts: a band for each fault behind the lines, and a frame around the
 * time range that the timeline shows.
 */
import type uPlot from 'uplot';
import type { Report } from '../model.ts';
import type { TimeRange } from '../time-model.ts';
import type { Theme } from './theme.ts';
import { fitText } from './timeline-draw.ts';

/** Draws a band for each fault that was not skipped. An unconfirmed or ineffective one is paler. */
export function drawFaults(plot: uPlot, { faults }: Report, theme: Theme): void {
  clipToPlot(plot, (pen) => {
    const { top, height } = plot.bbox;
    for (const fault of faults) {
      if (fault.outcome === 'skipped') continue;
      const [from, to] = pixelRange(plot, fault);
      pen.globalAlpha = fault.outcome === 'installed' ? 1 : 0.5;
      pen.fillStyle = theme.fault;
      pen.fillRect(from, top, Math.max(1, to - from), height);
    }
  });
}

/** Labels the fault bands where there is room. Each fault family has a separate line of text. */
export function nameFaults(plot: uPlot, { faults }: Report, theme: Theme): void {
  const families = [...new Set(faults.map((fault) => fault.family))];
  clipToPlot(plot, (pen) => {
    const gap = 4 * devicePixelRatio;
    pen.font = `${10 * devicePixelRatio}px ${theme.font}`;
    pen.textBaseline = 'top';
    pen.textAlign = 'left';
    pen.fillStyle = theme.faultInk;
    for (const fault of faults) {
      if (fault.outcome === 'skipped') continue;
      const [from, to] = pixelRange(plot, fault);
      const name = families.length === 1 ? fault.label : `${fault.family}: ${fault.label}`;
      const line = families.indexOf(fault.family) * 12 * devicePixelRatio;
      const top = plot.bbox.top + gap + line;
      pen.fillText(fitText(pen, name, to - from - 2 * gap), from + gap, top);
    }
  });
}

/** Draws within the plotting area only. */
function clipToPlot(plot: uPlot, draw: (pen: CanvasRenderingContext2D) => void): void {
  const { left, top, width, height } = plot.bbox;
  plot.ctx.save();
  plot.ctx.beginPath();
  plot.ctx.rect(left, top, width, height);
  plot.ctx.clip();
  draw(plot.ctx);
  plot.ctx.restore();
}

/**
 * Frames `window`, the range that the timeline shows, and dims the rest. It draws nothing if that
 * is the whole run.
 */
export function drawWindow(plot: uPlot, range: TimeRange, window: TimeRange, theme: Theme): void {
  if (window.startUs <= range.startUs && window.endUs >= range.endUs) return;
  const { ctx: pen } = plot;
  const { left, top, width, height } = plot.bbox;
  const [from, to] = pixelRange(plot, window);
  pen.save();
  pen.fillStyle = theme.surface;
  pen.globalAlpha = 0.6;
  pen.fillRect(left, top, from - left, height);
  pen.fillRect(to, top, left + width - to, height);
  pen.globalAlpha = 1;
  pen.strokeStyle = theme.accent;
  pen.lineWidth = devicePixelRatio;
  pen.strokeRect(from, top, Math.max(2, to - from), height);
  pen.restore();
}

/** The left and right edges of a time range, in canvas pixels. */
const pixelRange = (plot: uPlot, { startUs, endUs }: TimeRange): [from: number, to: number] => [
  plot.valToPos(startUs / 1e6, 'x', true),
  plot.valToPos(endUs / 1e6, 'x', true),
];
