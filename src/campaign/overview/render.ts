/**
 * Renders `index.html` from the template that is built from `page/`, and reads its data back. As in
 * a report, values appear only in a block of JSON, and the content security policy prevents any
 * string from becoming markup or code.
 */
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { harnessError } from '../../core/errors.ts';
import { visibleLine } from '../../core/text/visible-text.ts';
import { jsonForHtml } from '../../report/render.ts';
import { overviewVersion, type Overview } from './model.ts';

/** The start of every page, by which dsp recognises a file that it may overwrite. */
export const pageStart =
  '<!doctype html>\n<!-- dsp-index: dsp replaces this file after each run -->';

export function pageOf(overview: Overview): string {
  // `visibleLine` shows invisible characters as escapes. They occur only inside JSON strings, so
  // the backslash of each escape must be doubled.
  const data = jsonForHtml(overview).replaceAll(/[^ -~]+/g, (text) =>
    visibleLine(text).replaceAll('\\', '\\\\'),
  );
  const block = `<script type="application/json" id="data" data-digest="${digest(data)}">${data}</script>`;
  return template()
    .replace('<!doctype html>', pageStart)
    .replace('<!-- overview data -->', () => block);
}

/** Extracts a page's data; undefined if it is damaged or from another version. */
export function overviewIn(page: string): Overview | undefined {
  const start = /data-digest="([^"]*)">/.exec(page);
  if (start === null) return undefined;
  // The JSON has `<` escaped, so the next one begins the closing tag.
  const data = page.slice(start.index + start[0].length, page.indexOf('<', start.index));
  return start[1] === digest(data) ? (JSON.parse(data) as Overview) : undefined;
}

const digest = (data: string): string => hash('sha256', `${overviewVersion}${data}`, 'base64');

/** The template's path relative to this module, in a checkout and in the package. */
const templateCandidates = ['../../../dist/overview/page.html', '../../../overview/page.html'];

function template(): string {
  const urls = templateCandidates.map((location) => new URL(location, import.meta.url));
  const found = urls.find((location) => existsSync(location));
  if (found === undefined) throw harnessError('its template is missing: npm run build makes it');
  return readFileSync(found, 'utf8');
}
