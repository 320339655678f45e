/**
 * Keeps the survey of many endpoints short, and at `--depth first` the trials too.
 *
 * Waiting for a worker's next poll takes a second or more in each execution. A first pass therefore
 * does not wait, and does not compare what such work writes. The run lists those names.
 */
import { bareName } from '../../../../checkers/explore/names.ts';
import type { Observation, Statement } from '../../../core/model/explore.ts';
import { isServiceCall, isSql } from '../../../wire/protocols/registry.ts';
import { templateOf } from '../../../wire/scheduler/templates.ts';
import { describeWork } from '../background-work.ts';
import { type DatabaseSchema, footprintOf, statementAccess } from '../footprint.ts';
import type { IdleService } from '../request-source.ts';
import type { SurveyedRequest } from '../survey.ts';
import { mayFindWorkOf } from '../timers.ts';
import { isTrailing, quietMsByTrailing, slowStatementsOf } from '../trailing.ts';
import { sqlWordsOf } from '../../../wire/access.ts';

type Sent = Pick<Statement, 'protocol' | 'text'>;

export class SlowWork {
  /** The tables and columns that slow work writes, if it is left out. */
  readonly uncompared = new Set<string>();
  readonly #isLeftOut: boolean;
  /** The beginnings of background work that have had a long wait. */
  readonly #awaited = new Set<string>();
  /** Those that the last request has shown. */
  #latest: string[] = [];

  constructor(isLeftOut: boolean) {
    this.#isLeftOut = isLeftOut;
  }

  /**
   * Most endpoints begin the same work, such as saving a session, and one long wait shows its end.
   */
  deservesPatience(
    soFar: Pick<Observation, 'statements' | 'rows'>,
    { timers, schema }: IdleService,
  ): boolean {
    const footprint = footprintOf(soFar, schema);
    const pollers = timers.filter((timer) => mayFindWorkOf(timer, footprint, schema));
    if (pollers.length > 0 && !this.#isLeftOut) return true;
    const handovers = soFar.statements.filter(
      (each) => (isTrailing(each) && !each.isPoll) || isServiceCall(each.protocol),
    );
    const written = handovers.flatMap((each) =>
      isSql(each.protocol) ? statementAccess(each).writes : [templateOf(each)],
    );
    const beginnings = [...pollers.map(({ key }) => key), ...written, ''];
    this.#latest.push(...beginnings);
    const isNew = beginnings.some((each) => !this.#awaited.has(each));
    if (this.#isLeftOut) for (const each of beginnings) this.#awaited.add(each);
    return isNew;
  }

  /** Takes a finished survey, and returns it without its slow work if that is left out. */
  learn(surveyed: SurveyedRequest, schema: DatabaseSchema): SurveyedRequest {
    const beginnings = this.#latest.splice(0);
    if (!this.#isLeftOut) {
      if (surveyed.work?.pace === undefined) for (const each of beginnings) this.#awaited.add(each);
      return surveyed;
    }
    const slow = slowStatementsOf(surveyed.observed.statements);
    this.leaveOut(slow, schema);
    const statements = surveyed.observed.statements.filter((each) => !slow.includes(each));
    const observed = { ...surveyed.observed, statements };
    const work = describeWork([observed], statements, undefined, [], schema);
    // Work that is slow only on a busy host should not meet a reset, which may crash the service.
    const quietMs = Math.min(surveyed.quietMs, quietMsByTrailing.prompt);
    return { ...surveyed, observed, work, quietMs, isOpenEnded: false, isEndless: false };
  }

  /** Returns whether any of the written names is new. */
  leaveOut(statements: readonly Sent[], { tables, ignore }: DatabaseSchema): boolean {
    const { size } = this.uncompared;
    for (const statement of statements.filter(({ protocol }) => isSql(protocol))) {
      const { writes, assigns = [] } = statementAccess(statement);
      const isPlainUpdate = assigns.length > 0 && !sqlWordsOf(statement).has('INSERT');
      const written = Object.keys(tables).filter((table) =>
        writes.some((name) => bareName(name) === bareName(table)),
      );
      for (const table of written.filter((each) => !ignore.includes(each)))
        for (const name of isPlainUpdate ? assigns.map((column) => `${table}.${column}`) : [table])
          if (!ignore.includes(name)) this.uncompared.add(name);
    }
    return this.uncompared.size > size;
  }
}
