/**
 * Lets a `dsp.config.ts` define a workload: the operations of clients on a user's own system, and
 * the guarantees to check. `workload.ts` converts it into a workload of the harness. Square
 * brackets in the comments give defaults.
 */
import type { Described } from '../../core/model/described.ts';
import type { Key } from '../../core/history/entry.ts';
import type { CheckerSpec, OwnChecker } from '../../core/seams/checker.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { WorkloadContext } from '../../core/seams/workload.ts';
import type { Random } from '../../core/random.ts';
import type { ActionsDefinition } from '../../services/actions/define-actions.ts';
import { rememberCallSite } from '../../services/actions/source-lines.ts';
import type { Awaitable } from './define-server.ts';
import type { SystemDefinition, RolesDefinition } from './define-system.ts';

/** One operation: its function, with a name chosen by the user, and its argument. */
export interface WorkloadOperation {
  readonly f: string;
  readonly value: unknown;
}

/**
 * An operation as `perform` receives it: with one of the run's keys, unless the workload is not
 * keyed.
 */
export type Performed<Operation extends WorkloadOperation> = Operation & { readonly key: string };

/** A custom workload: how operations are drawn, performed and checked. See `defineWorkload`. */
export interface WorkloadDefinition<
  Session extends object = object,
  Operation extends WorkloadOperation = WorkloadOperation,
> extends Described {
  /**
   * The only system that it runs on, which also gives `perform` the type of its sessions. By
   * default any system.
   */
  readonly system?: SystemDefinition<Session> | RolesDefinition<Session>;
  /** The options that `--option NAME=VALUE` accepts, with a description. */
  readonly options?: Readonly<Record<string, string>>;
  /**
   * Draws one operation. `n` is different for each operation on a key, so it can serve as a unique
   * value. Must be a pure function of its arguments.
   */
  operation(random: Random, n: number): Operation;
  /**
   * Whether operations have keys. Several keys are in use at a time, and each is replaced after 120
   * operations [true]. False for operations that name their keys themselves, such as transactions.
   */
  readonly keyed?: boolean;
  /** The load, if independent calls of `operation` are not enough. */
  generator?(context: WorkloadContext): Generator;
  /**
   * The operations that a client performs in order to see whether the system works, before the load
   * and after healing [one of each kind that `operation` draws]. Needed where their order matters,
   * as for acquire and release. `n` to `n + 19` are free to use as unique values.
   */
  trial?(random: Random, n: number): readonly NoInfer<Operation>[];
  /** The function that reads everything at the end, with the value null [none]. */
  readonly finalRead?: NoInfer<Operation>['f'];
  /**
   * A write that a healthy system accepts for any key, with `n` as a unique value [none]. It
   * follows the final reads, to find keys that refuse writes for good. Needs keys and `finalRead`.
   */
  finalWrite?(n: number): NoInfer<Operation>;
  /**
   * Performs one operation on a session, as returned by the system's `connect`, and returns the
   * value for the history. It must not retry. It throws `fail(…)` for an operation that definitely
   * did not happen; after any other error the operation may have happened.
   */
  perform(
    session: Session,
    operation: Performed<Operation>,
    signal: AbortSignal,
  ): Awaitable<unknown>;
  /** dsp's checkers by name, and user-defined checkers such as `linearizable(model)`. */
  readonly checks: readonly (CheckerSpec | OwnChecker)[];
}

/** Adds types to a workload. It is checked when the file is loaded. */
export function defineWorkload<
  Session extends object,
  Name extends string,
  K extends Key = number,
  Data = unknown,
  User = unknown,
  Prepared = unknown,
>(definition: ActionsDefinition<Session, Name, K, Data, User, Prepared>): ActionsDefinition;
export function defineWorkload<Session extends object, const Operation extends WorkloadOperation>(
  definition: WorkloadDefinition<Session, Operation>,
): WorkloadDefinition;
export function defineWorkload(definition: object): object {
  rememberCallSite(definition);
  return definition;
}
