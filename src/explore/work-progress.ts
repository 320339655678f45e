/**
 * Says how far a request's background work has come, from its statements alone. No queue's format
 * is known: the work has ended once the writes of an undisturbed execution have succeeded again.
 */
import type { Statement } from '../core/model/explore.ts';
import { isKeyValue } from '../core/protocols/registry.ts';
import { templateOf } from '../network/scheduler/templates.ts';
import { statementAccess } from './footprint.ts';

/** The successful writes and commits, in the order of their ends. */
function effectsIn(statements: readonly Statement[]): Statement[] {
  const isEffect = (statement: Statement): boolean => {
    const { protocol, result, isError, isPoll, isCallback, isReplyLost } = statement;
    const { kind, isOpaque = false } = statementAccess(statement);
    // How often a queue in Redis is polled depends on its timers.
    if (isPoll && isKeyValue(protocol)) return false;
    // The sender of a callback repeats it until it gets the response.
    if (isCallback && isReplyLost) return false;
    const hasSucceeded = result !== undefined && result !== 'ROLLBACK' && !isError;
    return hasSucceeded && (kind === 'write' || kind === 'commit' || isOpaque);
  };
  return statements.filter(isEffect).toSorted((a, b) => a.endedNs! - b.endedNs!);
}

export class UsualEffects {
  /** The execution had no other effects, which an earlier end of the wait could miss. */
  readonly isExhaustive: boolean;
  /** The usual effects, by their template. */
  readonly #effects: ReadonlyMap<string, readonly Statement[]>;
  /** The template of the last one, which usually acknowledges the job. */
  readonly #last: string | undefined;

  /** An effect of the execution that the survey has not seen may have come from a timer. */
  constructor(execution: readonly Statement[], surveyed: readonly Statement[]) {
    const known = new Set(surveyed.map(templateOf));
    const all = effectsIn(execution);
    const usual = all.filter((each) => known.has(templateOf(each)));
    this.isExhaustive = usual.length === all.length;
    this.#effects = Map.groupBy(usual, templateOf);
    this.#last = usual.map(templateOf).at(-1);
  }

  areAllIn(statements: readonly Statement[]): boolean {
    return this.#missingFrom(statements).length === 0;
  }

  /**
   * A job that runs again may skip what it takes for done, and then only its last write shows its
   * end. That proves nothing if it has put something else into Redis, such as a job for later.
   */
  haveEndedIn(statements: readonly Statement[]): boolean {
    const missing = this.#missingFrom(statements);
    if (missing.length === 0) return true;
    const isUnusual = (each: Statement): boolean =>
      isKeyValue(each.protocol) && !this.#effects.has(templateOf(each));
    return !missing.includes(this.#last!) && !effectsIn(statements).some(isUnusual);
  }

  #missingFrom(statements: readonly Statement[]): string[] {
    const found = Map.groupBy(effectsIn(statements), templateOf);
    return [...this.#effects]
      .filter(([template, { length }]) => (found.get(template)?.length ?? 0) < length)
      .map(([template]) => template);
  }
}
