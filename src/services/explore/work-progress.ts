/**
 * Says how far a request's background work has come, from its statements alone. No queue's format
 * is known: the work has ended once the writes of an undisturbed execution have succeeded again.
 */
import type { Statement } from '../../core/model/explore.ts';
import { isKeyValue } from '../../wire/protocols/registry.ts';
import { templateOf } from '../../wire/scheduler/templates.ts';
import { hasEmptyResult } from '../../wire/scheduler/traffic-profile.ts';
import { statementAccess } from './footprint.ts';
import { isTrailing } from './trailing.ts';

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

/**
 * The commands to Redis that occur only after all other effects, or else the last of those. A
 * command that also precedes them fetches jobs, and an idle worker sends it too.
 */
function closingTemplatesOf(effects: readonly Statement[]): string[] {
  const templates = effects.map(templateOf);
  const last = effects.findLastIndex(({ protocol }) => !isKeyValue(protocol));
  const closing = templates.filter((template) => templates.indexOf(template) > last);
  return closing.length > 0 ? closing : templates.slice(last, last + 1);
}

/**
 * Leaves out what a killed node sends as it starts, such as a queue's settings: all its statements
 * until it first does something of the `usual` work.
 */
export function withoutStartup(
  statements: readonly Statement[],
  usual: readonly Statement[],
): readonly Statement[] {
  const killed = statements.findIndex(({ handling }) => handling?.startsWith('killed'));
  if (killed === -1) return statements;
  const known = new Set(usual.map(templateOf));
  const restarted = statements
    .slice(killed + 1)
    .filter(({ from }) => from === statements[killed]!.from);
  const resumed = restarted.findIndex(
    (each) => known.has(templateOf(each)) && !hasEmptyResult(each),
  );
  const startup = new Set(
    restarted
      .slice(0, resumed === -1 ? undefined : resumed)
      .filter((each) => !known.has(templateOf(each))),
  );
  return statements.filter((each) => !startup.has(each));
}

/** The commands that may have left a job in Redis. The polls of an idle worker add none. */
export function queueWritesIn(statements: readonly Statement[]): Statement[] {
  const jobStart = statements.findIndex((each) => isTrailing(each) && !hasEmptyResult(each));
  return statements.filter((statement, index) => {
    const { protocol, actor, isError, handling } = statement;
    const isIdle = actor === undefined && (jobStart === -1 || index < jobStart);
    // A script that fails keeps what it has written, but an error from dsp replaces the command.
    const hasNotRun = handling === 'killed-before' || (isError && statement.failure === 'error');
    return (
      isKeyValue(protocol) && statementAccess(statement).kind === 'write' && !isIdle && !hasNotRun
    );
  });
}

export class UsualEffects {
  /** The execution had no other effects, which an earlier end of the wait could miss. */
  readonly isExhaustive: boolean;
  /** The usual effects, by their template. */
  readonly #effects: ReadonlyMap<string, readonly Statement[]>;
  /** The templates of those that acknowledge the job. */
  readonly #closing: readonly string[];
  /** The templates of those that are not worth waiting for after a failure. */
  readonly #optional: ReadonlySet<string>;

  /** An effect of the execution that the survey has not seen may have come from a timer. */
  constructor(
    execution: readonly Statement[],
    surveyed: readonly Statement[],
    isOptional = (_effect: Statement): boolean => false,
  ) {
    const known = new Set(surveyed.map(templateOf));
    const all = effectsIn(execution);
    const usual = all.filter((each) => known.has(templateOf(each)));
    this.isExhaustive = usual.length === all.length;
    this.#effects = Map.groupBy(usual, templateOf);
    this.#closing = closingTemplatesOf(usual);
    this.#optional = new Set(usual.filter(isOptional).map(templateOf));
  }

  areAllIn(statements: readonly Statement[]): boolean {
    return this.countMissingFrom(statements) === 0;
  }

  countMissingFrom(statements: readonly Statement[]): number {
    return this.#missingFrom(statements).length;
  }

  /**
   * A job that runs again may skip what it takes for done, and then only its last write shows its
   * end. That proves nothing if it has put something else into Redis, such as a job for later.
   */
  haveEndedIn(statements: readonly Statement[]): boolean {
    const missing = this.#missingFrom(statements);
    if (missing.every((template) => this.#optional.has(template))) return true;
    const isUnusual = (each: Statement): boolean =>
      isKeyValue(each.protocol) && !this.#effects.has(templateOf(each));
    const isClosed = !this.#closing.some((template) => missing.includes(template));
    return isClosed && !effectsIn(statements).some(isUnusual);
  }

  #missingFrom(statements: readonly Statement[]): string[] {
    const found = Map.groupBy(effectsIn(statements), templateOf);
    return [...this.#effects]
      .filter(([template, { length }]) => (found.get(template)?.length ?? 0) < length)
      .map(([template]) => template);
  }
}
