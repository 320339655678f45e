/** A workload in the terms of a service: actions, what must take effect once, and invariants. */
import type { Described } from '../../core/model/described.ts';
import type { Key } from '../../core/history/entry.ts';
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import type { Random } from '../../core/random.ts';
import type { CheckerSpec, OwnChecker } from '../../core/seams/checker.ts';
import type { OptionValues } from '../../core/seams/system.ts';
import type { Awaitable } from '../../config/definitions/define-server.ts';
import type { SystemDefinition, RolesDefinition } from '../../config/definitions/define-system.ts';
import type { Http } from './define-http.ts';
import type { ServiceNodes } from './nodes.ts';
import type { Sql } from './sql.ts';
import type { EffectIntents } from '../../core/model/intent.ts';

/** What every function of a workload of actions receives. */
export interface ServiceContext {
  /** Requests to the client's node; in `once` and `invariants` to each instance in turn. */
  readonly http: Http;
  /** Queries the system's only SQL database, past all network faults. */
  readonly sql: Sql;
  /** Every node that listens. `url` is that of a ready-made role, or else `http://host:port`. */
  readonly nodes: ServiceNodes;
  /** The values of `--option`. */
  readonly options: OptionValues;
  /** Aborts when dsp stops waiting. */
  readonly signal: AbortSignal;
}

/** What `login` receives. */
export interface LoginContext<Data = unknown> extends ServiceContext {
  /** Clients count from 1. Client 0 runs `prepare`, `once` and the invariants. */
  readonly client: number;
  /** What `setUp` returned. */
  readonly data: Data;
}

interface UserContext<Data, User> extends ServiceContext {
  /** What `setUp` returned. */
  readonly data: Data;
  /** What `login` returned for this client. */
  readonly user: User;
}

/** What `prepare` receives. */
export interface KeyContext<
  K extends Key = number,
  Data = unknown,
  User = unknown,
> extends UserContext<Data, User> {
  readonly key: K;
}

/** What an action receives each time that a client performs it. */
export interface ActionContext<
  Session extends object = object,
  K extends Key = number,
  Data = unknown,
  User = unknown,
  Prepared = unknown,
> extends UserContext<Data, User> {
  /** What `prepare` returned for `key`. */
  readonly prepared: Prepared;
  /** What the system's `connect` returned. */
  readonly session: Session;
  /** One of a few, so that clients collide. */
  readonly key: K;
  /** A positive integer, unique in the run. */
  readonly id: number;
  /** Decided by the seed and `id`, so an action that is sent twice draws the same values. */
  readonly random: Random;
}

/** What an invariant of a service receives. */
export interface CheckContext<
  Name extends string = string,
  K extends Key = number,
  Data = unknown,
  User = unknown,
  Prepared = unknown,
> extends UserContext<Data, User> {
  /** What `prepare` has returned so far, by key. */
  readonly prepared: ReadonlyMap<K, Prepared>;
  /** All actions so far. Under load the list grows, and outcomes change, while a check runs. */
  readonly operations: readonly PerformedAction<Name, K>[];
}

/** Method syntax makes the parameter bivariant, so that narrower definitions are assignable. */
type Callback<Context, Result = unknown> = { call(context: Context): Result }['call'];

type Check<Context, Result = unknown> = string | Callback<Context, Result>;

/**
 * A query that must return no rows, or a function that fails an assertion if the invariant is
 * broken; or `{ during: true, check }`.
 */
export type ServiceInvariant<
  Name extends string = string,
  K extends Key = number,
  Data = unknown,
  User = unknown,
  Prepared = unknown,
> =
  | Check<CheckContext<Name, K, Data, User, Prepared>>
  | {
      readonly during?: boolean;
      readonly check: Check<CheckContext<Name, K, Data, User, Prepared>>;
    };

/** A workload for a service: the actions of its clients, and the invariants that must hold. */
export interface ActionsDefinition<
  Session extends object = object,
  Name extends string = string,
  K extends Key = Key,
  Data = unknown,
  User = unknown,
  Prepared = unknown,
> extends Described {
  /** The only system that it runs on, which also gives `session` its type. */
  readonly system?: SystemDefinition<Session> | RolesDefinition<Session>;
  /** The options that `--option NAME=VALUE` accepts, with a description. */
  readonly options?: Readonly<Record<string, string>>;
  /** Runs once in each run, before any fault. Its result is `data`. */
  readonly setUp?: Callback<ServiceContext, Data>;
  /**
   * Runs for each client, and again after a 401. Its result is `user`. The cookies and
   * `http.headers` that it sets stay with the client.
   */
  readonly login?: Callback<LoginContext<Awaited<Data>>, User>;
  /** Runs once for each key, before its first action. Its result is `prepared`. */
  readonly prepare?: Callback<KeyContext<K, Awaited<Data>, Awaited<User>>, Prepared>;
  /** What clients do. An action may make several requests, and must not retry. */
  readonly actions: {
    // With `Readonly<Record<…>>`, the results of the functions above would not be inferred.
    readonly [Action in Name]: Callback<
      ActionContext<Session, K, Awaited<Data>, Awaited<User>, Awaited<Prepared>>
    >;
  };
  /** How often each action is drawn, relative to the others [1]. */
  readonly weights?: Partial<Readonly<Record<NoInfer<Name>, number>>>;
  /**
   * A count of keys from 1, or a list of them [5]. `'fresh'` uses a few integers at a time, and
   * soon replaces them: for what succeeds only once for a key, such as booking a seat.
   */
  readonly keys?: number | 'fresh' | readonly K[];
  /** The actions that may be sent twice with one `id`: see `--nemesis duplicate-request`. */
  readonly idempotent?: readonly NoInfer<Name>[];
  /** The actions that only read although they send a POST, such as a search. Others must write. */
  readonly readOnly?: readonly NoInfer<Name>[];
  /** Headers of every request of `http`, such as `authorization`. */
  readonly headers?: Readonly<Record<string, string>>;
  /**
   * For an action: the `id`s that took effect, with repeats. Every `ok` must be there once, an
   * `info` at most once, and no `fail`. A string is a query whose first column holds them.
   */
  readonly once?: {
    readonly [Action in NoInfer<Name>]?: Check<
      CheckContext<NoInfer<Name>, NoInfer<K>, Awaited<Data>, Awaited<User>, Awaited<Prepared>>,
      Awaitable<readonly number[]>
    >;
  };
  /** Assertions that must hold after the faults have healed. */
  readonly invariants?: Readonly<
    Record<
      string,
      ServiceInvariant<NoInfer<Name>, NoInfer<K>, Awaited<Data>, Awaited<User>, Awaited<Prepared>>
    >
  >;
  /** What may be missing, repeated or late: `{ audit_log: 'optional', mail: 'at-least-once' }`. */
  readonly effects?: EffectIntents;
  /** Settings of `dsp explore`. */
  readonly explore?: {
    /** Tables and columns that are not compared: `['audit_log', 'users.login_count']`. */
    readonly ignore?: readonly string[];
    /**
     * Whether background work is done. A string is a query that then returns no rows, or one true
     * value.
     */
    readonly settled?: Check<UserContext<Awaited<Data>, Awaited<User>>, Awaitable<boolean>>;
  };
  /** More checkers of the history: dsp's by name, or user-defined ones. */
  readonly checks?: readonly (CheckerSpec | OwnChecker)[];
}

export const hasActions = (value: unknown): value is ActionsDefinition =>
  typeof value === 'object' && value !== null && 'actions' in value;
