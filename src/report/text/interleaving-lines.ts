/**
 * Formats a finding's interleaving, its table of database statements, as plain text: a legend, and
 * one line for each row.
 */
import type { InterleavingRow } from '../../core/findings/statements.ts';
import { lineLengthMax } from '../../core/text/sentences.ts';
import { visibleLine } from '../../core/text/visible-text.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import { mainRows, rowCount } from '../wording/main-rows.ts';
import { cutToWidth, widthOf } from './wrap.ts';
import type { Finding } from '../../core/findings/verdict.ts';

const linesMax = 12;
const letters = ['A', 'B', 'C'];

export const interleavingLines = (
  { verdict, findings }: Pick<VerdictFile, 'verdict' | 'findings'>,
  columns: number,
): string[] => (verdict === 'invalid' ? statementLines(findings[0], columns) : []);

/**
 * Formats the `rowsMax` most relevant rows, after a legend. Each action has a lane with a letter.
 * Control characters are escaped here and not on output, because the escapes count for the width.
 */
export function statementLines(
  finding: Finding | undefined,
  columns: number,
  rowsMax = linesMax - 1,
): string[] {
  const { columns: names = [], rows = [] } = finding?.interleaving ?? {};
  const shown = mainRows(rows, rowsMax);
  if (shown.length === 0) return [];
  const width = Number.isFinite(columns) ? columns : lineLengthMax;
  const lanes = letters.slice(0, names.length);
  // A caller that allows more rows than the default also has room for a legend of several lines.
  const isRoomy = rowsMax >= linesMax;
  const more = rowCount(rows) - shown.length;
  const legend = [
    ...lanes.map(
      (letter, i) =>
        `${letter}: ${cutToWidth(oneLine(names[i]), isRoomy ? width : width / lanes.length)}`,
    ),
    ...(shown.some(({ isGuess }) => isGuess) ? ['?: a guess'] : []),
    ...(more > 0 ? [`${more} more in the report`] : []),
  ];
  const lines = shown.map((row) => {
    const idle = row.column === undefined ? '─' : '│';
    const marks = lanes.map((letter, i) => (i === row.column ? letter : idle));
    const start = `  ${marks.join(' ')}${row.isGuess ? '?' : ' '} `;
    return start + rowText(row, width - start.length);
  });
  const joined = `  ${legend.join(' · ')}`;
  const head = isRoomy && widthOf(joined) > width ? legend.map((part) => `  ${part}`) : [joined];
  return [...head, ...lines].map((line) => cutToWidth(line, width));
}

const oneLine = (text = ''): string => visibleLine(text.replaceAll(/\s+/g, ' ').trim());

/**
 * Fits a row into `width`. It first shortens the note, then drops the source location, and finally
 * abridges and cuts the statement.
 */
function rowText(row: InterleavingRow, width: number): string {
  const sign = row.kind === undefined ? '' : { request: '» ', reply: '« ' }[row.kind];
  const text =
    sign + oneLine(`${row.text} ${row.fullText === undefined ? (row.parameters ?? '') : ''}`);
  const [result, trouble, note, source] = [row.result, row.trouble, row.note, row.place].map(
    oneLine,
  );
  const failure = trouble && ` ✗ ${trouble}`;
  const outcome = `${result && ` → ${result}`}${failure}`;
  // The brief note has only the first word of each part between semicolons.
  const briefNote = note && ` (${note.replaceAll(/(?<!;) [^;]*/g, '')})`;
  // `src/db/orders.ts:12` becomes `orders.ts:12`.
  const file = source && `  ${source.replace(/^\S*\/(?=[^/]+:\d+$)/, '')}`;
  const whole = [`${note && ` (${note})`}${file}`, `${briefNote}${file}`]
    .map((end) => text + outcome + end)
    .find((line) => widthOf(line) <= width);
  if (whole !== undefined) return whole;
  // It does not fit with its source location. Drop that, and abridge the statement if necessary.
  const room = width - widthOf(briefNote!);
  const brief = widthOf(text + outcome) <= room ? text : abridged(text);
  if (widthOf(brief + outcome) <= room) return brief + outcome + briefNote;
  // A routine result, such as a row count, is dropped to save room for the statement. It is kept if
  // the statement may have done nothing.
  const isRoutine = /^(OK|[A-Z]+ [1-9]\d*|INSERT \d+: .*)$/.test(result!);
  const needed = failure || (isRoutine && !/ DO NOTHING/i.test(text) ? '' : outcome);
  // The outcome gets the room that the statement leaves, but at least a fifth (half for a failure)
  // or 12 columns.
  const end = cutToWidth(needed, Math.max(room - widthOf(brief), room / (trouble ? 2 : 5), 12));
  return `${cutBeforeWhere(brief, room - widthOf(end))}${end}${briefNote}`;
}

/** Shortens SQL by eliding column lists and the middle of UUIDs. */
const abridged = (text: string): string =>
  text
    .replaceAll(/(?<=')([\da-f]{4})[\da-f-]{28}([\da-f]{4})(?=')/g, '$1…$2')
    .replace(/^SELECT .*? FROM (?!\()/i, 'SELECT … FROM ')
    .replace(/^(INSERT INTO [^ (]+) ?\([^)]*\)/i, '$1 …');

/**
 * Cuts a statement to `width`, before its `WHERE` if possible. The `WHERE` is cut only if it needs
 * more than half of the room.
 */
function cutBeforeWhere(text: string, width: number): string {
  const whereIndex = text.search(/ WHERE |$/i);
  const head = cutToWidth(
    text.slice(0, whereIndex),
    Math.max(width - widthOf(text.slice(whereIndex)), width / 2),
  );
  return cutToWidth(head + text.slice(whereIndex), width);
}
