/**
 * Annotations for GitHub Actions: workflow commands on standard output, one line each.
 *
 * Everything that fails the job is an `error`, unknown verdicts too. Output of a node must never
 * become a command: text is put on one line, and the characters that end a message or a property
 * are encoded.
 */
import { sampleFindings } from '../../core/findings/finding-title.ts';
import { isWarning } from '../../core/findings/verdict.ts';
import { shortened, visibleLine } from '../../core/text/visible-text.ts';
import { explanationOf } from './explanation.ts';
import { type JudgedRun, runName, verdictWords } from './judged-run.ts';
import { runLabel } from './command-labels.ts';
import { withoutFloods } from '../../core/text/floods.ts';
import { withOccurrences } from './occurrences.ts';

/** GitHub shows at most ten annotations of a kind for one step. */
const annotationsMax = 10;
const lengthMax = 2000;

export const annotations = (run: JudgedRun): string[] => [
  ...verdictAnnotations(run),
  ...run.verdict.findings
    .filter(isWarning)
    .slice(0, annotationsMax)
    .map(({ summary }) =>
      workflowCommand(
        'warning',
        `dsp: warning: ${runName(run.plan)}`,
        `${summary} (${runLabel(run.plan)}: ${run.verdict.replay})`,
      ),
    ),
];

/** One annotation for each violation, the most severe first, or a single one if there is none. */
function verdictAnnotations({ folder, plan, verdict }: JudgedRun): string[] {
  const title = `dsp: ${verdictWords(verdict)}: ${runName(plan)}`;
  const where = `(seed ${verdict.seed}, ${folder}; ${runLabel(plan)}: ${verdict.replay})`;
  if (verdict.verdict === 'valid')
    return [workflowCommand('notice', title, `${verdict.summary} ${where}`)];
  const violations = verdict.findings.filter((finding) => finding.kind !== 'note');
  if (violations.length === 0)
    return [
      workflowCommand(
        'error',
        title,
        `${explained(verdict.error ?? verdict.summary, explanationOf(verdict))} ${where}`,
      ),
    ];
  const shown =
    violations.length <= annotationsMax
      ? violations
      : sampleFindings(violations, annotationsMax - 1).slice(0, annotationsMax - 1);
  const more = violations.length - shown.length;
  return [
    ...shown.map((each) =>
      workflowCommand(
        'error',
        title,
        `${each.type}: ${explained(withOccurrences(each.summary, each), each.story)} ${where}`,
      ),
    ),
    ...(more > 0 ? [workflowCommand('error', title, `${more} more findings ${where}`)] : []),
  ];
}

const explained = (headline: string, sentences: readonly string[] = []): string =>
  sentences.length === 0 ? headline : `${headline}. ${sentences.join(' ')}`;

/** Formats one workflow command. No title or message can break out of it. */
export const workflowCommand = (
  level: 'error' | 'warning' | 'notice',
  title: string,
  message: string,
): string => `::${level} title=${escapeProperty(title)}::${escapeData(message)}`;

const escapeData = (text: string): string =>
  shortened(visibleLine(withoutFloods(text)), lengthMax).replaceAll('%', '%25');

const escapeProperty = (text: string): string =>
  escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
