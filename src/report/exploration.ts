/** An exploration in words and tables, the same for the terminal, the page and the files of CI. */
import { z } from 'zod';
import { describeCoverage, plural } from '../core/findings/explore.ts';
import { type Finding, isWarning } from '../core/findings/verdict.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import type { ShownExploration, ShownTrial } from './model.ts';
import { textOfLine } from './text-table.ts';

const line = z.string().transform((text) => textOfLine(text, 2000));
const detailsSchema = z.object({
  subject: z.object({ id: z.string() }),
  alsoIn: z.array(z.string()),
  comparison: z.object({
    columns: z.array(line),
    rows: z.array(z.object({ label: line, cells: z.array(line) })),
    omitted: z.number(),
  }),
  ignoreLine: line.optional(),
  repeat: line.optional(),
});

/** Undefined for other findings, also if their file is damaged. */
export function shownTrial({ details }: Pick<Finding, 'details'>): ShownTrial | undefined {
  const { data } = detailsSchema.safeParse(details);
  if (data === undefined) return undefined;
  const { columns, rows, omitted } = data.comparison;
  const body = rows.map(({ label, cells }) =>
    [label].concat(columns.map((_, i) => cells[i] ?? '')),
  );
  return {
    subjects: [data.subject.id, ...data.alsoIn].map((id) => textOfLine(id)),
    table: rows.length === 0 ? [] : [['', ...columns], ...body],
    omitted,
    ignoreLine: data.ignoreLine,
    replay: data.repeat,
  };
}

export const gradeOf = (finding: Finding): 'violation' | 'warning' | 'note' =>
  finding.kind === 'note' ? (isWarning(finding) ? 'warning' : 'note') : 'violation';

const results = ['violation', 'unknown', 'warning', 'not finished', 'not begun', 'passed'];

export function shownExploration(verdict: VerdictFile): ShownExploration | undefined {
  if (verdict.exploration === undefined) return undefined;
  const { coverage, seconds, restless, unknown } = verdict.exploration;
  const findings = verdict.checks.find(({ checker }) => checker === 'explore')?.findings ?? [];
  const found = new Set([
    ...findings.flatMap((each) =>
      (shownTrial(each)?.subjects ?? []).map((id) => `${gradeOf(each)} ${id}`),
    ),
    ...unknown.map((id) => `unknown ${id}`),
  ]);
  const subjects = coverage.map(({ subject, kind, tried, planned }) => ({
    id: textOfLine(subject),
    tried: `${tried} of ${plural(planned, kind === 'races' ? 'interleaving' : 'failure')}`,
    result:
      results.find((result) => found.has(`${result} ${subject}`)) ??
      (tried >= planned ? 'passed' : tried > 0 ? 'not finished' : 'not begun'),
  }));
  const left = coverage.filter(
    ({ subject, tried, planned }) => tried < planned && !unknown.includes(subject),
  );
  const remarks = {
    unknown: findings
      .filter((each) => gradeOf(each) === 'note' && !shownTrial(each))
      .map(({ summary }) => summary),
    left: listed(
      left.map(
        ({ subject, tried, planned }) => `${plural(planned - tried, 'trial')} of ${subject}`,
      ),
    ),
    ignored: listed(restless).map(
      (list) => `tables that change while the service is idle: ${list}`,
    ),
  };
  return {
    tried: coverage.length === 0 ? undefined : describeCoverage(coverage, seconds),
    subjects: subjects.toSorted((a, b) => results.indexOf(a.result) - results.indexOf(b.result)),
    remarks: Object.entries(remarks).flatMap(([name, values]) =>
      values.map((value) => ({ name, value: textOfLine(value, 2000) })),
    ),
  };
}

const listedMax = 8;

/** One string, or none for an empty list. */
function listed(items: readonly string[]): string[] {
  const more = items.length > listedMax ? `, and ${items.length - listedMax} others` : '';
  return items.length === 0 ? [] : [items.slice(0, listedMax).join(', ') + more];
}
