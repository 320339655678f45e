/** What the mappings share: a table of line patterns, and the memory of a node's leadership. */
import type { LoggedLine, MappingOutput } from '../../src/core/seams/events.ts';

/** `found` holds the pattern's capture groups, in order. */
export type LineRule = readonly [
  pattern: RegExp,
  apply: (found: readonly string[], line: LoggedLine) => void,
];

/**
 * Applies the first rule that matches. Lines that fail the quick test `filter` match none. A rule
 * throws if the rest of the log cannot be trusted: the run prints why, and no later line is mapped.
 */
export function ruleReader(filter: RegExp, rules: readonly LineRule[]): (line: LoggedLine) => void {
  let hasGivenUp = false;
  return (line) => {
    if (hasGivenUp || !filter.test(line.text)) return;
    try {
      for (const [pattern, apply] of rules) {
        const match = pattern.exec(line.text);
        if (match !== null) return apply(match.slice(1), line);
      }
    } catch (error) {
      hasGivenUp = true;
      throw error;
    }
  };
}

/** No line names its group, so the terms of two groups would look like one that goes back. */
export const severalGroupsError = (): Error =>
  new Error(
    'the process started a second member, and its lines do not say which one wrote them, so `logs` skips the rest; map them in `events`, with the field `group`',
  );

/** The line in which a leader steps down does not say which generation it led. */
export class LoggedLeadership {
  readonly #output: MappingOutput;
  #generation: number | undefined;

  constructor(output: MappingOutput) {
    this.#output = output;
  }

  begin(generation: number): void {
    this.#generation = generation;
    this.#output.emit('leader-elected', { generation });
  }

  /** Does nothing unless the node leads. */
  end(reason: string): void {
    if (this.#generation === undefined) return;
    this.#output.emit('leader-stepped-down', { generation: this.#generation, reason });
    this.#generation = undefined;
  }
}
