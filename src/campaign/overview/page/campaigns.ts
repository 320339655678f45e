/** Renders each campaign with its matrix and its failures. Only the newest is expanded. */
import { type DomChild, el } from '../../../report/page/dom.ts';
import { formatCount } from '../../../report/page/format.ts';
import type { ListedCampaign, MatrixCell } from '../model.ts';
import { relativeUrl, coloured, uniqueValues, overviewTable } from './parts.ts';

export const campaignList = (all: readonly ListedCampaign[]): HTMLElement | undefined =>
  all.length === 0 ? undefined : el('div', {}, ...all.map(campaign));

function campaign(listed: ListedCampaign, index: number): HTMLElement {
  const { cells, groups, started, seed, verdict, summary, folder, dsp } = listed;
  const facts = [started, seed && `seed ${seed}`, dsp && `dsp ${dsp}`, summary].filter(Boolean);
  return el(
    'details',
    { open: index === 0 },
    el('summary', {}, coloured(verdict), ` · ${facts.join(' · ')}`),
    cells.length === 0 ? undefined : matrix(cells),
    el('ul', {}, ...groups.map((line) => el('li', {}, line))),
    el('p', {}, el('a', { href: relativeUrl(`${folder}/`) }, folder)),
  );
}

/**
 * A table with a row for each system and workload, and a column for each nemesis. It is focusable,
 * so that a wide one can be scrolled with the keyboard.
 */
function matrix(cells: readonly MatrixCell[]): HTMLElement {
  const columns = uniqueValues(cells.map(({ column }) => column));
  const rowOf = (name: string): DomChild[] => [
    name,
    ...columns.map((each) =>
      countsOf(cells.find(({ row, column }) => row === name && column === each)),
    ),
  ];
  return el(
    'div',
    { class: 'matrix', tabindex: 0, role: 'group', 'aria-label': 'Matrix' },
    overviewTable(
      ['System, workload', ...columns],
      uniqueValues(cells.map(({ row }) => row)).map(rowOf),
    ),
  );
}

function countsOf(cell: MatrixCell | undefined): DomChild {
  if (cell === undefined) return undefined;
  const counts = (['valid', 'invalid', 'unknown', 'error'] as const)
    .filter((verdict) => cell[verdict] > 0)
    .map((verdict) => el('div', {}, coloured(verdict, `${formatCount(cell[verdict])} ${verdict}`)));
  const missing =
    cell.runs < cell.planned ? `${formatCount(cell.planned - cell.runs)} not made` : '';
  return el('div', { title: cell.confidence }, ...counts, missing);
}
