/**
 * The smaller run with the same failure. Its clients, values and times are its own, so it has a
 * frame in the original's report, and a page of its own at `?small-run`.
 */
import type { Report } from '../model.ts';
import type { Context } from './context.ts';
import { el } from './dom.ts';
import { counted } from './format.ts';
import { findingsByOperation, unpack } from './operations.ts';
import { leadingFinding, story } from './story.ts';
import './styles/small-run.css';

const address = '?small-run';

/** Shows the run that the address names. */
export function showChosenRun(whole: Report, showPage: (report: Report) => void): void {
  if (whole.smallRun === undefined || location.search !== address) return showPage(whole);
  showPage(whole.smallRun.report);
  document.title = `smaller run, ${document.title}`;
  // Commands need a folder, which this run does not have.
  document.querySelector('.commands')?.remove();
  const note = el(
    'p',
    { class: 'small-run' },
    el('b', {}, 'Everything on this page is from the smaller run.'),
    el('a', { href: '?' }, 'Back to the original run'),
  );
  document.querySelector('main')!.prepend(note);
}

/** Puts the small run and the commands above the picture of the original. */
export function withSmallPicture(context: Context, banner: HTMLElement): HTMLElement {
  const frame = frameOf(context);
  const label = el('h2', { class: 'whole-run' }, `The original run: ${sizeOf(context.report)}`);
  // Two stories above the statements would push them off the first screen.
  const first = frame?.querySelector('.interleaving') ? '.story, .scene' : '.scene';
  if (frame !== undefined)
    banner
      .querySelector(`:scope > :is(${first}, .interleaving, .sequence, .sweep, .particulars)`)
      ?.before(frame, ...banner.querySelectorAll('.commands'), label);
  return banner;
}

function frameOf(whole: Context): HTMLElement | undefined {
  if (whole.report.smallRun === undefined) return undefined;
  const { report, cluster, isSmallest } = whole.report.smallRun;
  const finding = report.findings.find(({ type }) => type === leadingFinding(whole.report)?.type);
  if (finding === undefined) return undefined;
  const context: Context = {
    ...whole,
    report,
    operations: unpack(report.operations, report.lanes, report.range.endUs),
    findingsOf: findingsByOperation(report.findings),
  };
  return el(
    'section',
    { class: 'small-run', 'aria-label': 'The smaller run' },
    el('h2', {}, `A smaller run that fails too: ${sizeOf(report)}, ${cluster}`),
    el(
      'p',
      { class: 'hint' },
      'Clients, nodes, values and times in this frame are those of the smaller run. ',
      isSmallest ? 'No smaller one was found. ' : 'dsp shrink searches further. ',
      el('a', { href: address }, 'Its full report'),
    ),
    el('p', {}, el('b', {}, finding.summary)),
    ...story(context, finding),
  );
}

const sizeOf = ({ counts }: Report): string =>
  `${counted(counts.operations, 'operation')}, ${counted(counts.faultsInstalled + counts.faultsIndeterminate, 'fault')}`;
