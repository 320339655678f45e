/**
 * Writes `report.html`: the page's template with the report value inlined.
 *
 * The template is built once (`build-page.ts`). Its policy forbids all network requests and all
 * scripts except its own. The data is a block of JSON without any `<`, so that no output of a node
 * can close the element.
 */
import { existsSync } from 'node:fs';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { harnessError } from '../core/errors.ts';
import { runFiles } from '../store/run-folder.ts';
import { type JudgedFile, makeFileReport } from './file-report.ts';
import { makeReport } from './make-report.ts';
import type { Report } from './model.ts';
import { readRun } from './read-run.ts';
import { withSmallRun } from './small-run.ts';
import { clusterFolders, clusterReport, isMerged, readCluster } from '../store/clusters.ts';

/** The placeholder for the data in the template. */
export const dataMarker = '<!-- report data -->';

/** Renders the report of the run in `folder` and returns its path. `template` is for tests. */
export async function renderReport(folder: string, template = templatePath()): Promise<string> {
  const path = join(folder, runFiles.report);
  await write(path, await withSmallRun(makeReport(await readRun(folder)), folder), template);
  if (isMerged(folder)) await renderClusterReports(folder, template);
  return path;
}

async function renderClusterReports(folder: string, template: string): Promise<void> {
  for (const [index, own] of clusterFolders(folder).entries()) {
    // A cluster that was killed has no verdict.
    if (!existsSync(join(own, runFiles.verdict))) continue;
    const report = makeReport(await readRun(own, readCluster(own)));
    await write(join(folder, clusterReport(index + 1)), report, template);
  }
}

/** Renders the report of a history file to `path`. */
export const renderFileReport = (
  file: JudgedFile,
  path: string,
  template = templatePath(),
): Promise<void> => write(path, makeFileReport(file), template);

async function write(path: string, report: Report, template: string): Promise<void> {
  const html = withData(await readTemplate(template), report);
  // Written atomically: a browser that reloads never sees a partial report.
  await writeFile(`${path}.tmp`, html);
  await rename(`${path}.tmp`, path);
}

export function withData(template: string, report: Report): string {
  const [before, after, ...more] = template.split(dataMarker);
  if (before === undefined || after === undefined || more.length > 0)
    throw harnessError('the report’s template has no place for its data', 'npm run build');
  const data = `<script type="application/json" id="report-data">${jsonForHtml(report)}</script>`;
  return before + data + after;
}

/** JSON that cannot end its HTML element: `<` occurs in it only as an escape. */
export const jsonForHtml = (value: unknown): string =>
  JSON.stringify(value).replaceAll('<', '\\u003c').replaceAll('\u2028', '\\u2028');

/**
 * The template's path relative to this module: in a checkout (src/report), in a build that keeps
 * src (dist/src/report), and in one that does not (dist/report).
 */
const templateCandidates = ['../../dist/report/page.html', '../../report/page.html', './page.html'];

function templatePath(): string {
  const paths = templateCandidates.map((path) => fileURLToPath(new URL(path, import.meta.url)));
  return paths.find((path) => existsSync(path)) ?? paths[0]!;
}

async function readTemplate(path: string): Promise<string> {
  try {
    return await readFile(path, 'utf8');
  } catch (cause) {
    throw harnessError(`the report’s template ${path} is not there`, 'npm run build', cause);
  }
}
