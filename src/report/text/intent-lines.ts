/** Shows the declarations with which a team can say that a finding is intended. */
import type { Finding } from '../../core/findings/verdict.ts';
import { visibleLine } from '../../core/text/visible-text.ts';

const literal = String.raw`'(?:[^'\\]|\\.)*'`;
const entry = String.raw`(?:\w+|${literal}): (?:'[a-z-]+'|\['[a-z', -]+'\])`;
const plainDeclaration = new RegExp(
  String.raw`^effects: \{ ${entry}(?:, ${entry})* \}, // [\w ]+$`,
);

/** A run's folder may be untrusted, and users paste these into code, so they must be only data. */
export const shownDeclarations = ({ declarations = [] }: Pick<Finding, 'declarations'>): string[] =>
  declarations.map((line) => visibleLine(line)).filter((line) => plainDeclaration.test(line));

/** The lines are never wrapped, so that they can be copied. */
export function intentLines(finding: Pick<Finding, 'declarations'> | undefined): string[] {
  const lines = finding ? shownDeclarations(finding) : [];
  if (lines.length === 0) return [];
  const choice = lines.length === 1 ? 'this line' : 'one of these lines';
  return [
    `This depends on your intent. If it is by design, add ${choice} to defineConfig:`,
    ...lines.map((line) => `  ${line}`),
  ];
}

/** A terminal shows the same lines only once, with the first of `all` findings that has them. */
export function withoutRepeatedIntent(finding: Finding, all: readonly Finding[]): Finding {
  const first = all.find((each) => String(each.declarations) === String(finding.declarations));
  return first === finding ? finding : { ...finding, declarations: [] };
}
