/** The report page: reads the inlined data and assembles the parts of the page. */
import type { Report } from '../model.ts';
import { banner, figures } from './banner.ts';
import { charts } from './charts.ts';
import { toggleFinding, type Context } from './context.ts';
import { el } from './dom.ts';
import { faultSection, functionTable, runFacts } from './facts.ts';
import { operationFilters } from './filters.ts';
import { openLinkedFinding } from './finding-links.ts';
import { findings } from './findings.ts';
import { setTimeUnit } from './format.ts';
import { inspector } from './inspector.ts';
import { findingsByOperation, unpackOperations } from './operations.ts';
import { showChosenRun, withSmallPicture } from './small-run.ts';
import { noFilter, stateStore } from './state.ts';
import { operationTable } from './table.ts';
import { timeline } from './timeline.ts';
import { tooltip } from './tooltip.ts';
import { coverageTable, endpointTable } from './exploration.ts';
import { openLinkedElement } from './fragments.ts';
import { patternList } from './patterns.ts';
import { stepList } from './steps.ts';
import './styles/base.css';
import './styles/banner.css';
import './styles/findings.css';
import './styles/story.css';
import './styles/counterexample.css';
import './styles/transactions.css';
import './styles/periods.css';
import './styles/space-time.css';
import './styles/timeline.css';
import './styles/table.css';
import './styles/narrow.css';

function showPage(report: Report): void {
  const context: Context = {
    report,
    operations: unpackOperations(report.operations, report.lanes, report.range.endUs),
    findingsByOperation: findingsByOperation(report.findings),
    store: stateStore({
      finding: undefined,
      operation: undefined,
      pointed: [],
      window: report.range,
      filter: noFilter,
      scope: 'view',
    }),
    tooltip: tooltip(),
  };
  const parts = [
    withSmallPicture(context, banner(context)),
    ...report.notices.map((notice) => el('p', { class: 'notice' }, notice)),
    ...(report.exploration?.endpoints ? [section('Endpoints', endpointTable(report))] : []),
    ...(report.exploration ? [section('Requests and pairs', coverageTable(report))] : []),
    section('Checks', findings(context)),
    ...(report.sweep ? [section('Steps', stepList(report, report.sweep))] : []),
    ...(report.patterns ? [section('Patterns', ...patternList(report))] : []),
    ...(report.exploration ? [] : loadParts(context)),
    runFacts(report),
  ];
  // An invalid run opens with its most severe finding selected and the whole run in view.
  if (report.findings[0] !== undefined && report.findings[0].kind !== 'note') {
    toggleFinding(context, 0);
    context.store.set({ window: report.range });
  }
  document.body.prepend(el('main', {}, ...parts), inspector(context));
  openLinkedFinding(context);
  addEventListener('hashchange', () => openLinkedFinding(context));
  openLinkedElement();
  addEventListener('hashchange', openLinkedElement);
}

/** The sections about the clients' load: totals, charts, timeline, operations and faults. */
function loadParts(context: Context): (HTMLElement | undefined)[] {
  const { report } = context;
  const hasOperations = report.operations.count > 0;
  return [
    figures(report),
    section(
      'Over time',
      report.clock === 'time' ? charts(context) : undefined,
      hasOperations ? operationFilters(context) : undefined,
      timelineIfAny(context),
    ),
    hasOperations
      ? section('Operations', functionTable(report), operationTable(context))
      : undefined,
    report.source === 'run' || report.faults.length > 0
      ? section('Faults', faultSection(context))
      : undefined,
  ];
}

const timelineIfAny = (context: Context): HTMLElement | undefined =>
  context.report.operations.count > 0 || context.report.faults.length > 0
    ? timeline(context)
    : undefined;

const section = (name: string, ...content: readonly (HTMLElement | undefined)[]): HTMLElement =>
  el('section', { class: 'card' }, el('h2', {}, name), ...content);

// At the end, because the constants above must be initialised first.
const report = JSON.parse(document.querySelector('#report-data')!.textContent) as Report;
const { title, verdict } = report;
document.title = `${verdict.word}: ${title.names.join(' ')}`;
setTimeUnit(report.clock);
showChosenRun(report, showPage);
