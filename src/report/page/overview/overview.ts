/**
 * The overview of a run: its promises, its coverage and its slowest recoveries. It is meant to fit
 * a window of 1280 by 800 pixels below the verdict.
 */
import { tallyOf } from '../../../core/findings/sweep-account.ts';
import type { Report } from '../../model.ts';
import { el } from '../dom.ts';
import { linkTo } from '../fragments.ts';
import { coveragePanel } from './coverage-panel.ts';
import { checksPanel, promiseSigns, promisesPanel } from './promises-panel.ts';
import { recoveriesPanel } from './recoveries-panel.ts';
import '../styles/overview.css';

const overviewId = 'overview';

/** Undefined for a history file, and for a run that ended before anything could be judged. */
export function overview(report: Report): HTMLElement | undefined {
  if (report.source === 'file' || report.checks.length === 0) return undefined;
  return el(
    'div',
    { id: overviewId, class: 'overview' },
    el('div', {}, promisesPanel(report), checksPanel(report), recoveriesPanel(report)),
    coveragePanel(report),
  );
}

/** Stands in for the overview above the finding of a failed run. */
export function overviewLine(report: Report): HTMLElement | undefined {
  const { sweep, promises } = report;
  if (sweep === undefined && promises === undefined) return undefined;
  return el(
    'p',
    { class: 'overview-line' },
    ...promiseSigns(report),
    sweep && linkTo(overviewId, tallyOf(sweep)),
  );
}
