/**
 * Finds the line with which a holder may have released its lock, although no line has ever matched
 * that event. A reworded line must not make a correct worker a second holder.
 *
 * Such a line follows the node's last acquisition, and only once, unlike `cannot renew the lock`.
 * It has a word of the matcher, unless the node has acquired again, and so notices its losses.
 */
import type { HolderRule } from '../../core/model/event-rules.ts';
import type { RoleDeclaration } from './declarations.ts';
import { type LocatedLine, wordsOf } from './nearest-lines.ts';

const formsMax = 100;
/** Leaves out `the` and `for`. */
const wordLengthMin = 4;

/** The events with which these nodes release their locks. */
export const releasesOf = ({ rules }: RoleDeclaration): string[] => [
  ...new Set(rules.flatMap((rule) => (rule.kind === 'one-at-a-time' ? rule.released : []))),
];

/** For one start of one node. */
export class PossibleReleases {
  readonly #declaration: RoleDeclaration;
  readonly #rules: readonly HolderRule[];
  /** The lines since the last acquisition, by their text without numbers. */
  readonly #lines = new Map<string, { readonly first: LocatedLine; count: number }>();
  #acquisitions = 0;

  constructor(declaration: RoleDeclaration) {
    this.#declaration = declaration;
    this.#rules = declaration.rules.filter((rule) => rule.kind === 'one-at-a-time');
  }

  noteMatch(name: string): void {
    if (!this.#rules.some(({ acquired }) => acquired === name)) return;
    this.#acquisitions += 1;
    this.#lines.clear();
  }

  /** For a line without an event. */
  offer(line: LocatedLine): void {
    if (this.#acquisitions === 0) return;
    const form = line.text.replaceAll(/\w*\d\w*/g, '');
    if (this.#lines.size === formsMax && !this.#lines.has(form))
      this.#lines.delete(this.#lines.keys().next().value!);
    this.#lines.getOrInsertComputed(form, () => ({ first: line, count: 0 })).count += 1;
  }

  /** The last such line for this release. */
  find(name: string): LocatedLine | undefined {
    const words = this.#declaration.traced
      .filter((each) => each.name === name)
      .flatMap(({ matcher }) => wordsOf(matcher))
      .filter(({ length }) => length >= wordLengthMin);
    const single = [...this.#lines.values()].flatMap(({ first, count }) =>
      count === 1 ? first : [],
    );
    const similar = single.findLast(({ text }) =>
      words.some((word) => text.toLowerCase().includes(word)),
    );
    return similar ?? (this.#acquisitions > 1 ? single.at(-1) : undefined);
  }
}
