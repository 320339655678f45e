/**
 * Fills the template of the page of all runs, which is built from `page/`. As in a report, values
 * are only in a block of JSON, and the policy lets no text become markup or code.
 */
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { harnessError } from '../../core/errors.ts';
import { visibleLine } from '../../core/text/visible-text.ts';
import { jsonForHtml } from '../../report/render.ts';
import { overviewVersion, type Overview } from './model.ts';

export const pageStart =
  '<!doctype html>\n<!-- dsp-index: dsp replaces this file after each run -->';

export function pageOf(overview: Overview): string {
  // Invisible characters occur only inside strings, where the backslash of an escape is doubled.
  const data = jsonForHtml(overview).replaceAll(/[^ -~]+/g, (text) =>
    visibleLine(text).replaceAll('\\', '\\\\'),
  );
  const block = `<script type="application/json" id="data" data-digest="${digest(data)}">${data}</script>`;
  return template()
    .replace('<!doctype html>', pageStart)
    .replace('<!-- overview data -->', () => block);
}

/** Undefined if the data was damaged, or is of another version. */
export function overviewIn(page: string): Overview | undefined {
  const start = /data-digest="([^"]*)">/.exec(page);
  if (start === null) return undefined;
  const data = page.slice(start.index + start[0].length, page.indexOf('<', start.index));
  return start[1] === digest(data) ? (JSON.parse(data) as Overview) : undefined;
}

const digest = (data: string): string => hash('sha256', `${overviewVersion}${data}`, 'base64');

/** From a checkout, and from the package. */
const templatePlaces = ['../../../dist/overview/page.html', '../../../overview/page.html'];

function template(): string {
  const places = templatePlaces.map((place) => new URL(place, import.meta.url));
  const found = places.find((place) => existsSync(place));
  if (found === undefined) throw harnessError('its template is missing: npm run build makes it');
  return readFileSync(found, 'utf8');
}
