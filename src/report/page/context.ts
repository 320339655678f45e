/** The input of every part of the page: the report, its operations, and the reader's selection. */
import type { Report } from '../model.ts';
import type { Mark } from '../time-model.ts';
import { duration, moment } from './format.ts';
import { nameOf, type Operations, outcomeNames, textOf } from './operations.ts';
import type { Filter, Store } from './state.ts';
import type { Tooltip } from './tooltip.ts';
import { around, within } from './window.ts';

export interface Context {
  readonly report: Report;
  readonly operations: Operations;
  readonly findingsOf: ReadonlyMap<number, readonly number[]>;
  readonly store: Store;
  readonly tooltip: Tooltip;
}

export function describe({ operations }: Context, place: number): string[] {
  const { outcome, callUs, endUs, text, isOpen } = operations;
  const node = text(place, 'nodes');
  const key = text(place, 'keys');
  const lasted = isOpen(place)
    ? 'no response until the end'
    : duration(endUs[place]! - callUs[place]!);
  return [
    textOf(operations, place),
    `${outcomeNames[outcome[place]!]} · ${lasted} · at ${moment(callUs[place]!, 100)}`,
    [nameOf(operations, place), node && `node ${node}`, key && `key ${key}`]
      .filter((part) => part !== '')
      .join(' · '),
  ];
}

export function passes({ operations }: Context, filter: Filter, place: number): boolean {
  const { outcome, functionPlace, keyPlace } = operations;
  if (!filter.outcomes[outcome[place] as 0 | 1 | 2]) return false;
  if (filter.functionPlace !== undefined && functionPlace[place] !== filter.functionPlace)
    return false;
  if (filter.keyPlace !== undefined && keyPlace[place] !== filter.keyPlace) return false;
  const text = () => `${nameOf(operations, place)}: ${textOf(operations, place)}`;
  return filter.text === '' || text().toLowerCase().includes(filter.text);
}

/** Selects a finding and shows all of its operations; selecting it again deselects it. */
export function chooseFinding(context: Context, finding: number): void {
  const { report, store } = context;
  if (store.get().finding === finding)
    return store.set({ finding: undefined, pointed: [], scope: 'view' });
  store.set({
    finding,
    pointed: [],
    scope: report.findings[finding]!.operations.length > 0 ? 'finding' : 'view',
  });
  zoomToFinding(context, finding);
}

export function zoomToFinding({ report, operations, store }: Context, finding: number): void {
  const { operations: named, faults } = report.findings[finding]!;
  const spans = [
    ...named.map((place) => ({
      startUs: operations.callUs[place]!,
      endUs: operations.endUs[place]!,
    })),
    ...faults.map((place) => report.faults[place]!),
    ...eventsOf(report, finding).map(({ timeUs }) => ({ startUs: timeUs, endUs: timeUs })),
  ];
  const window = around(spans);
  if (window !== undefined) store.set({ window: within(window, report.range) });
}

export function eventsOf(report: Report, finding: number | undefined): readonly Mark[] {
  const evidence = report.findings[finding ?? -1]?.evidence;
  return evidence?.shape === 'events' ? evidence.events : [];
}

/** Selects an operation, and moves the timeline to it if it is not in view. */
export function chooseOperation({ operations, store }: Context, place: number): void {
  const { window } = store.get();
  const startUs = operations.callUs[place]!;
  const endUs = operations.endUs[place]!;
  const visible = endUs >= window.startUs && startUs <= window.endUs;
  const half = (window.endUs - window.startUs) / 2;
  store.set({
    operation: place,
    ...(visible ? {} : { window: { startUs: startUs - half, endUs: startUs + half } }),
  });
}
