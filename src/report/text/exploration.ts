/** An exploration in words and tables, the same for the terminal, the page and the files of CI. */
import { z } from 'zod';
import { describeCoverage, plural } from '../../core/findings/explore.ts';
import { type Finding, isWarning } from '../../core/findings/verdict.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import { shortened, visibleLine } from '../../core/text/visible-text.ts';
import { unfinishedCheck } from '../../core/findings/unfinished-check.ts';
import { isPlainCommand } from '../../core/text/shell-quoting.ts';

/** The details of a finding of `dsp explore`. */
export interface ShownTrial {
  readonly subjects: readonly string[];
  /** The trial beside its references, with the headings first. May be empty. */
  readonly table: readonly (readonly string[])[];
  readonly omitted: number;
  readonly ignoreLine: string | undefined;
  readonly replay: string | undefined;
}

export interface ShownExploration {
  /** `tried 41 of 41 interleavings …`. */
  readonly tried: string | undefined;
  /** The worst first. */
  readonly subjects: readonly Readonly<Record<'id' | 'tried' | 'result', string>>[];
  /** What is unknown, left or ignored. */
  readonly remarks: readonly Readonly<Record<'name' | 'value', string>>[];
}

const textOfLine = (text: string): string => shortened(visibleLine(text), 2000);
const line = z.string().transform(textOfLine);
const detailsSchema = z.object({
  subject: z.object({ id: z.string() }),
  alsoIn: z.array(z.string()),
  comparison: z.object({
    columns: z.array(line),
    rows: z.array(z.object({ label: line, cells: z.array(line) })),
    omitted: z.number(),
  }),
  ignoreLine: line.optional(),
  // The folder may be a stranger's, and users paste this into a shell.
  replay: line
    .refine((text) => text.startsWith('npx dsp explore ') && isPlainCommand(text))
    .optional()
    .catch(undefined),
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
    replay: data.replay,
  };
}

export const gradeOf = (finding: Finding): 'violation' | 'warning' | 'note' =>
  finding.kind === 'note' ? (isWarning(finding) ? 'warning' : 'note') : 'violation';

const results = ['violation', 'unknown', 'warning', 'not finished', 'not begun', 'passed'];

export function shownExploration(verdict: VerdictFile): ShownExploration | undefined {
  if (verdict.exploration === undefined) return undefined;
  const { coverage, seconds } = verdict.exploration;
  const check = verdict.checks.find(({ checker }) => checker === 'explore');
  const findings = check?.findings ?? [];
  const notes = findings.filter(
    (each) => gradeOf(each) === 'note' && each.type !== unfinishedCheck,
  );
  const found = new Set([
    ...findings.flatMap((each) =>
      (shownTrial(each)?.subjects ?? []).map((id) => `${gradeOf(each)} ${id}`),
    ),
    ...notes.map((note) => `${labelOf(note)} ${note.title}`),
  ]);
  // A doubt without a subject concerns all of them, and so does a checker without a result.
  const isJudged =
    !found.has('unknown ') && (findings.length > 0 || check?.verdict.verdict === 'valid');
  const finished = isJudged ? 'passed' : 'unknown';
  const subjects = coverage.map(({ subject, kind, tried, planned }) => ({
    id: textOfLine(subject),
    tried: `${tried} of ${plural(planned, kind === 'races' ? 'interleaving' : 'failure')}`,
    result:
      results.find((result) => found.has(`${result} ${subject}`)) ??
      (tried >= planned ? finished : tried > 0 ? 'not finished' : 'not begun'),
  }));
  return {
    tried: coverage.length === 0 ? undefined : describeCoverage(coverage, seconds),
    subjects: subjects.toSorted((a, b) => results.indexOf(a.result) - results.indexOf(b.result)),
    remarks: notes.map((note) => ({ name: labelOf(note), value: textOfLine(note.summary) })),
  };
}

/** Any other note of the checker is the cause of an unknown result. */
const labelOf = ({ type }: Finding): string =>
  type === 'trials-left' ? 'left' : type.endsWith('-left-out') ? 'note' : 'unknown';
