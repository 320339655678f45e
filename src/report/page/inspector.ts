/**
 * All details of the selected operation, with the findings that refer to it. It stays visible while
 * the reader scrolls.
 */
import { toggleFinding, type Context } from './context.ts';
import { el, fill } from './dom.ts';
import { formatDuration, formatTime } from './format.ts';
import { outcomeNames, outcomeSigns, operationText } from './operations.ts';
import { windowAround, clampWindow } from './window.ts';

export function inspector(context: Context): HTMLElement {
  const panel = el('aside', {
    class: 'inspector',
    'aria-label': 'Chosen operation',
    'aria-live': 'polite',
  });
  panel.hidden = true;
  context.store.subscribe((now, before) => {
    if (now.operation === before.operation && now.finding === before.finding) return;
    panel.hidden = now.operation === undefined;
    if (now.operation !== undefined) fill(panel, ...contentOf(context, now.operation));
  });
  panel.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') context.store.set({ operation: undefined });
  });
  return panel;
}

function contentOf(context: Context, index: number): Element[] {
  const { operations, store } = context;
  const outcome = operations.outcome[index] as 0 | 1 | 2;
  const close = () => store.set({ operation: undefined });
  return [
    el(
      'header',
      {},
      el(
        'span',
        { class: `outcome ${outcomeNames[outcome]}` },
        `${outcomeSigns[outcome]} ${outcomeNames[outcome]}`,
      ),
      el('strong', {}, operationText(operations, index)),
      el('button', { type: 'button', class: 'close', 'aria-label': 'Close', click: close }, '×'),
    ),
    el(
      'dl',
      { class: 'facts' },
      ...factsOf(context, index).flatMap(([name, value]) =>
        value === '' ? [] : [el('dt', {}, name), el('dd', {}, value)],
      ),
    ),
    findingButtons(context, index),
    el('button', { type: 'button', click: () => zoomToOperation(context, index) }, 'Zoom to it'),
  ];
}

function factsOf({ operations, report }: Context, index: number): [string, string][] {
  const { text, callUs, endUs, process, invokeIndex, completeIndex, isOpen } = operations;
  const startUs = callUs[index]!;
  const untilUs = endUs[index]!;
  const completion = completeIndex[index]!;
  const response = completion < 0 ? 'no response' : `its response is entry ${completion}`;
  const durationText = isOpen(index)
    ? 'without an end'
    : `for ${formatDuration(untilUs - startUs)}`;
  const faults = report.faults.filter(
    (fault) => fault.outcome !== 'skipped' && fault.startUs <= untilUs && fault.endUs >= startUs,
  );
  return [
    ['operation', `${invokeIndex[index]} (${response})`],
    ['client', `${process[index]}${text(index, 'nodes') && `, at node ${text(index, 'nodes')}`}`],
    ['key', text(index, 'keys')],
    ['at', `${formatTime(startUs, 1)}, ${durationText}`],
    ['under', faults.map((fault) => `${fault.family}: ${fault.label}`).join('; ')],
  ];
}

function findingButtons(context: Context, index: number): Element {
  const { report, findingsByOperation, store } = context;
  const findingIndexes = findingsByOperation.get(index) ?? [];
  if (findingIndexes.length === 0) return el('p', { class: 'hint' }, 'No finding refers to it.');
  return el(
    'div',
    { class: 'named-by' },
    el(
      'span',
      { class: 'hint' },
      findingIndexes.length === 1 ? 'Evidence of this finding:' : 'Evidence of these findings:',
    ),
    ...findingIndexes.map((i) =>
      el(
        'button',
        {
          type: 'button',
          'aria-pressed': String(store.get().finding === i),
          click: () => {
            if (store.get().finding !== i) toggleFinding(context, i);
            document.querySelector('#evidence')?.scrollIntoView({ block: 'nearest' });
          },
        },
        report.findings[i]!.summary,
      ),
    ),
  );
}

function zoomToOperation({ operations, report, store }: Context, index: number): void {
  const window = windowAround([
    { startUs: operations.callUs[index]!, endUs: operations.endUs[index]! },
  ])!;
  const marginUs = (window.endUs - window.startUs) * 3;
  store.set({
    window: clampWindow(
      { startUs: window.startUs - marginUs, endUs: window.endUs + marginUs },
      report.range,
    ),
  });
  document.querySelector('.timeline')?.scrollIntoView({ block: 'nearest' });
}
