/** The statements of a finding as a table: a column for each action, and time downwards. */
import type { Interleaving, InterleavingRow } from '../../core/findings/statements.ts';
import { el } from './dom.ts';
import { duration, moment } from './format.ts';
import './styles/interleaving.css';

export function interleavingTable({ columns, rows }: Interleaving): HTMLElement {
  const originNs = (rows.find(({ column }) => column !== undefined) ?? rows[0]!).timeNs;
  const timeOf = (timeNs: number): string =>
    timeNs === originNs
      ? moment(originNs / 1000)
      : `${timeNs < originNs ? '−' : '+'}${duration(Math.abs(timeNs - originNs) / 1000)}`;
  const lastConnections: (string | undefined)[] = [];
  const cellsOf = (row: InterleavingRow): HTMLElement[] => {
    if (row.column === undefined)
      return [el('td', { colspan: String(columns.length), class: 'interleaving-fault' }, row.text)];
    const isNew = row.connection !== undefined && row.connection !== lastConnections[row.column];
    if (isNew) lastConnections[row.column] = row.connection;
    return columns.map((_, column) => (column === row.column ? cellOf(row, isNew) : el('td')));
  };
  const heads = columns.map((name, i) => el('th', { scope: 'col', class: `column-${i}` }, name));
  return el(
    'table',
    { class: 'interleaving', 'aria-label': `The statements of ${columns.join(' and ')}` },
    el('thead', {}, el('tr', {}, el('td'), ...heads)),
    el(
      'tbody',
      {},
      ...rows.map((row) =>
        el(
          'tr',
          {},
          el('th', { scope: 'row', class: 'hint' }, timeOf(row.timeNs)),
          ...cellsOf(row),
        ),
      ),
    ),
  );
}

/** The connection is named where it changes. */
function cellOf(row: InterleavingRow, namesConnection: boolean): HTMLElement {
  const part = (name: string, text: string | undefined): HTMLElement | undefined =>
    text === undefined ? undefined : el('span', { class: `statement-${name}` }, text);
  return el(
    'td',
    { class: `statement column-${row.column}`, title: row.connection },
    part('connection', namesConnection ? row.connection : undefined),
    part('place', row.place),
    el('code', {}, row.text),
    part('parameters', row.parameters),
    part('result', row.result && `→ ${row.result}`),
    part('trouble', row.trouble),
    part('note', row.note),
  );
}
