/** Shows users the kinds of a run's log lines, each with an example and without a secret. */
import { stripVTControlCharacters } from 'node:util';
import { rankOfLine } from '../../../core/faults/line-rank.ts';
import { redactor } from '../../../redaction/current.ts';
import { placeholders } from '../../../core/text/secret-placeholder.ts';
import type { ClassifiedLine } from './line-reader.ts';

export interface ListedKind extends ClassifiedLine {
  readonly count: number;
  readonly startCount: number;
}

const exampleCharsMax = 240;

/** Undefined if a word of the kind belongs to a secret, such as a password of plain letters. */
export function redactedExample<Line extends ClassifiedLine>(line: Line): Line | undefined {
  const plain = stripVTControlCharacters(line.text);
  const text = redactor().allKnownValues(redactor().text(plain));
  const rest = text.replaceAll(placeholders, ' ').replaceAll("'", '').toLowerCase();
  return line.kind.split('-').every((word) => rest.includes(word)) ? { ...line, text } : undefined;
}

/** Sums up the nodes' counts. The most promising kinds come first. */
export function kindsTable(listed: readonly ListedKind[]): string {
  const byKind = [...Map.groupBy(listed, ({ kind }) => kind)];
  const entries = byKind
    .toSorted(([a], [b]) => rankOfLine(b) - rankOfLine(a))
    .map(([kind, same]) => {
      const running = same.reduce((sum, { count }) => sum + count, 0);
      const starting = same.reduce((sum, { startCount }) => sum + startCount, 0);
      const text = same[0]!.text.replaceAll(/[\p{Cc}\p{Cf}]/gu, ' ');
      const example = text.length > exampleCharsMax ? `${text.slice(0, exampleCharsMax)}…` : text;
      return `${kind}  (${running} while running, ${starting} in starts)\n    ${example}\n`;
    });
  return entries.join('');
}
