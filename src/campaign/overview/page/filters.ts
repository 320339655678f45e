/** The filters of the run list. Their values are in the URL, so they survive a reload and Back. */
import { el } from '../../../report/page/dom.ts';
import type { ListedRun } from '../model.ts';
import { uniqueValues, nemesesOf } from './parts.ts';

/** For each filter, a run's values. The run matches if the selected value is among them. */
const valuesByLabel: Readonly<Record<string, (run: ListedRun) => readonly string[]>> = {
  System: ({ system }) => [system],
  Nemesis: nemesesOf,
  Verdict: ({ verdict }) => [verdict],
  Failure: ({ fingerprints }) => fingerprints,
  Seed: ({ seed }) => [seed],
};

/** Calls `show` with the runs that match, at once and after each change. */
export function runFilters(
  runs: readonly ListedRun[],
  show: (found: readonly ListedRun[]) => void,
): HTMLElement {
  const controls = Object.entries(valuesByLabel).map(([label, valuesOf]) => {
    const id = label.toLowerCase();
    const value = new URLSearchParams(location.search).get(id) ?? '';
    const field =
      id === 'seed'
        ? el('input', { id, type: 'search', size: 12 })
        : el('select', { id }, ...optionsOf([...runs.flatMap(valuesOf), value]));
    field.value = value;
    return { label, valuesOf, field };
  });
  /** Shows the matching runs, and returns the filters' values as a query for the URL. */
  function apply(): URLSearchParams {
    const query = new URLSearchParams();
    let found = runs;
    for (const { field, valuesOf } of controls) {
      const wanted = field.value.trim();
      if (wanted === '') continue;
      query.set(field.id, field.value);
      found = found.filter((run) => valuesOf(run).some((value) => value.trim() === wanted));
    }
    show(found);
    return query;
  }
  apply();
  return el(
    'search',
    { input: () => history.replaceState(null, '', `?${apply().toString()}`) },
    ...controls.map(({ label, field }) => el('label', {}, label, field)),
  );
}

const optionsOf = (values: readonly string[]): HTMLElement[] =>
  uniqueValues(['', ...values])
    .toSorted()
    .map((value) => el('option', { value }, value || 'all'));
