/** The Markdown of generated pages. */
import { posix } from 'node:path';

export const generatedNote = '<!-- Written by `npm run docs` from the source. Do not edit. -->';

export const code = (text: string): string => `\`${text}\``;

/** A path in the repository as the target of a link on a generated page. */
export const linkTo = (path: string): string => posix.relative('docs/reference', path);

export function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}

/** Breaks lines at 120 columns, but not before a word that would begin a list or a heading. */
export const wrapped = (text: string): string =>
  text.replaceAll(/(?=.{121})(.{1,120}) (?![-+*#>] |\d+[.)] )/g, '$1\n');

/** Plain text as Markdown: flags become code, a page's path a link, and nothing else is markup. */
export const prose = (text: string): string =>
  text
    .split(/(`[^`]*`)/)
    .map((piece, at) =>
      at % 2 === 1
        ? piece
        : piece
            .replaceAll(/[<*]/g, '\\$&')
            .replaceAll(/(?<![\w-])--[a-z]+(-[a-z]+)*/g, code)
            .replaceAll(
              /\bdocs\/[\w/-]+\.md(#[\w-]+)?/g,
              (path) => `[${posix.basename(path).replace(/#.*/, '')}](${linkTo(path)})`,
            ),
    )
    .join('');

export const page = (...paragraphs: readonly string[]): string =>
  `${paragraphs.filter((paragraph) => paragraph !== '').join('\n\n')}\n`;
