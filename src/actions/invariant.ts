/** The inspection of one invariant: classifies what its function returned or threw. */
import { routeOf } from '../../checkers/actions/read-backs.ts';
import { present } from '../core/data/present.ts';
import type { FailedAssertion } from '../core/model/action-marks.ts';
import type { Inspection, InspectionContext, InspectionResult } from '../core/seams/inspection.ts';
import { shown } from '../core/text/shown.ts';
import { type Call, type Check, mistakeOf } from './check-call.ts';
import { type Exchange, isAccepted, isNotFound, reportedError } from './exchange.ts';
import { hasAssertions, isBlank, wrongResultOf } from './returned.ts';
import { failedAssertionOf, isOwnError, notFoundFailure, withOrigin } from './thrown.ts';

export class InvariantInspection implements Inspection {
  readonly name: string;
  readonly underLoad: boolean;
  readonly #title: string;
  readonly #check: Check;
  readonly #call: Call;
  readonly #query: string | undefined;
  /** The routes that have worked, with their instances. A 404 from any other may be a typo. */
  readonly #routes = new Set<string>();
  #wasBlankAtFirst: boolean | undefined;

  constructor(title: string, check: Check, during: boolean, call: Call, query?: string) {
    this.name = `the invariant "${title}"`;
    this.underLoad = during;
    this.#title = title;
    this.#check = check;
    this.#call = call;
    this.#query = query;
  }

  async inspect(context: InspectionContext): Promise<InspectionResult> {
    const exchanges: Exchange[] = [];
    let returned: unknown;
    try {
      returned = await this.#call(this.#check, context, exchanges);
    } catch (thrown) {
      this.#learnRoutes(exchanges, context);
      return this.#threw(thrown, exchanges, context);
    }
    this.#learnRoutes(exchanges, context);
    const wrong =
      context.rules.strictChecks || typeof returned === 'boolean'
        ? (wrongResultOf(returned) ?? this.#violationsIn(returned, exchanges, context))
        : undefined;
    if (wrong !== undefined)
      return { state: 'mistaken', problem: `returned ${wrong}; it must use assert` };
    const name = this.#title;
    return { state: 'holds', record: (note, more) => note('invariant', { name, ...more }) };
  }

  /** Describes a result that reports violations. One that only may do so gets a warning. */
  #violationsIn(
    returned: unknown,
    exchanges: readonly Exchange[],
    { warn }: InspectionContext,
  ): string | undefined {
    const isEmpty = isBlank(returned);
    this.#wasBlankAtFirst ??= isEmpty;
    if (isEmpty) return undefined;
    const asserts = hasAssertions(this.#check);
    if (!asserts && returned instanceof Error) return `the error ${shown(returned.message)}`;
    const bodies = new Set(exchanges.map(({ body }) => body));
    // `Promise.all(orders.map(read))` checks by its statuses, and may have had nothing to read.
    if (Array.isArray(returned) && returned.every((each) => bodies.has(each))) return undefined;
    const mayCheck = asserts || bodies.has(returned);
    if (!mayCheck && this.#wasBlankAtFirst) return shown(returned);
    if (this.#wasBlankAtFirst || !mayCheck)
      warn('ignored-result', 'returned a value, which is ignored: assert on it, or return nothing');
    return undefined;
  }

  #threw(
    thrown: unknown,
    exchanges: readonly Exchange[],
    { rules, node }: InspectionContext,
  ): InspectionResult {
    const failure = failedAssertionOf(thrown);
    // Under load, errors in a response are as expected as a 500.
    const isFinal = this.underLoad && reportedError(exchanges) === undefined;
    const source = present({ query: rules.wireLayer ? this.#query : undefined });
    if (failure !== undefined)
      return this.#failed(isFinal ? 'broken' : 'late', { ...failure, ...source });
    if (!rules.strictChecks) return mistakeOf(thrown);
    if (isOwnError(thrown))
      return { state: 'unread', problem: `threw: ${withOrigin(thrown)}`, isSuspect: true };
    if (!isNotFound(thrown)) return mistakeOf(thrown);
    const request = exchanges.find(({ error }) => error === thrown)?.request ?? '';
    if (!this.#routes.has(`${node} ${routeOf(request)}`)) throw thrown;
    const late = this.#failed('late', notFoundFailure(thrown, request));
    return { ...late, isSuspect: true, mayHaveExpired: true };
  }

  #failed(
    state: 'late' | 'broken',
    failure: FailedAssertion,
  ): Extract<InspectionResult, { state: 'late' | 'broken' }> {
    return {
      state,
      problem: `fails: ${failure.message}${failure.origin ? ` (${failure.origin})` : ''}`,
      record: (note, more) => note('invariant', { name: this.#title, failure, ...more }),
    };
  }

  #learnRoutes(exchanges: readonly Exchange[], { node }: InspectionContext): void {
    for (const { request } of exchanges.filter(isAccepted))
      this.#routes.add(`${node} ${routeOf(request)}`);
  }
}
