/** The finding that quotes a line of a log, and a bounded list of such findings. */
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { NodeLog } from '../../src/core/seams/checker.ts';
import { messageTitle } from '../../src/core/text/log-message.ts';
import type { StepOfFinding } from '../log-steps.ts';

export const shownLengthMax = 120;
export const findingsMax = 20;
const titlesMax = 200;

interface LineFinding extends Finding {
  readonly title: string;
  readonly details: Readonly<Record<string, unknown>>;
}

export const lineFinding = (
  { node, file }: NodeLog,
  line: number,
  text: string,
  lengthMax = shownLengthMax,
): LineFinding => ({
  type: 'log-pattern',
  title: messageTitle(text) || '_',
  ...gradeOf({ harm: 'broken-invariant' }),
  summary: `node ${node} wrote on line ${line} of ${file}: ${text.slice(0, lengthMax)}`,
  entries: [],
  details: { node, file, line, text },
});

interface FindingList {
  readonly kept: readonly Finding[];
  add(found: Finding): void;
}

/**
 * Keeps the first `findingsMax` findings, and after those only the first of each message in each
 * group. Messages beyond `titlesMax` become one finding.
 */
export function findingList(groupOf?: StepOfFinding): FindingList {
  const kept: Finding[] = [];
  const seen = new Set<string>();
  const seenInGroups = new Set<string>();
  return {
    kept,
    add(found) {
      const hasRoom = seen.has(keyOf(found)) || seen.size < titlesMax;
      const finding = hasRoom ? found : tooMany(found);
      const inGroup = `${groupOf?.(finding)} ${keyOf(finding)}`;
      if (kept.length < findingsMax || !seenInGroups.has(inGroup)) kept.push(finding);
      seenInGroups.add(inGroup);
      seen.add(keyOf(finding));
    },
  };
}

const keyOf = ({ kind, title }: Finding): string => `${kind} ${title}`;

/** One finding for all messages beyond the limit, so that a CI gate cannot pass them unseen. */
const tooMany = ({ type, kind, warning }: Finding): Finding => ({
  type: warning ? type : 'log-pattern',
  title: 'too many different messages',
  kind,
  ...(warning && { warning }),
  summary: `more than ${titlesMax} different messages match; the others are not listed`,
  entries: [],
});
