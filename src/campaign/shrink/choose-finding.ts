/** Selects the finding that `dsp shrink --finding` names. */
import { usageError } from '../../core/errors.ts';
import { signatureOf, titleOf } from '../../core/findings/finding-title.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { shortened } from '../../core/text/visible-text.ts';

/** The first violation of each type and title, the most severe first. */
export function firstOfEachViolation(findings: readonly Finding[]): Finding[] {
  const violations = findings.filter(({ kind }) => kind !== 'note');
  return Array.from(Map.groupBy(violations, signatureOf).values(), ([first]) => first!);
}

/** `1 not-linearizable (stale read) in kill:leader; 2 …` */
export const listViolations = (findings: readonly Finding[]): string =>
  firstOfEachViolation(findings)
    .map(({ type, title, step }, index) =>
      [index + 1, type, title && `(${shortened(title, 40)})`, step && `in ${step}`]
        .filter(Boolean)
        .join(' '),
    )
    .join('; ');

/** `wanted` is a number of `listViolations`, a type, a title or a step. */
export function chooseFinding(findings: readonly Finding[], wanted: string): Finding {
  const chosen = /^\d+$/.test(wanted)
    ? firstOfEachViolation(findings)[Number(wanted) - 1]
    : findings.find(
        (each) => each.kind !== 'note' && [each.type, titleOf(each), each.step].includes(wanted),
      );
  if (chosen !== undefined) return chosen;
  throw usageError(
    `--finding: the run has no violation "${wanted}"`,
    `give a number, type, title or step of: ${listViolations(findings)}`,
  );
}
