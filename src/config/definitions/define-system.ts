/**
 * The types with which a `dsp.config.ts` defines a system to test. `system.ts` converts the
 * definition later, when the file and the system's name are known for error messages. Square
 * brackets in the comments give defaults.
 */
import type { KnownCalls } from '../../../workloads/registry.ts';
import type { ComposeSource } from '../../compose/project/project.ts';
import type { Described } from '../../core/model/described.ts';
import type { Promises } from '../../core/model/promises.ts';
import type { StockClientChoice } from '../../core/model/stock-clients.ts';
import type { EventSources } from '../../core/model/system-events.ts';
import type {
  CommandContext,
  ConnectContext,
  NodeAddress,
  NodeAddresses,
  SessionFields,
  SetUpContext,
} from '../../core/seams/system.ts';
import type { CalmDefinition } from './calm.ts';
import type { RoleDefinition } from './define-role.ts';
import type { Awaitable, Ports, ServerDefinition } from './define-server.ts';

/** A setting that is left as it is, unless a run draws it or `--option NAME=VALUE` sets it. */
export interface VariedSetting {
  readonly values: readonly string[];
  /**
   * How the nodes that serve clients get a value, for which `{}` stands: as further arguments
   * (`'--batch {}'`), in a variable (`'BATCH={}'`), or added to one (`'JAVA_OPTS+=-Dbatch={}'`).
   */
  readonly pass: string;
}

/**
 * An unmodified server. Requires an image, a command, or both: without a command it runs in
 * containers only. `Option` is the union of its options' names, `Port` that of the names in
 * `ports.others`.
 */
export interface SystemDefinition<
  Session extends object = object,
  Option extends string = string,
  Port extends string = string,
>
  extends Described, EventSources, ServerDefinition<Option, Port> {
  readonly ports: Ports<Port>;
  /**
   * A ready-made client for these nodes: `'etcd'`, or `{ name: 'redis', password }`. It supplies
   * `connect`, `offers`, `setUp`, `status` and the default workload [none].
   */
  readonly stockClient?: StockClientChoice;
  /**
   * The options that `--option NAME=VALUE` accepts, with a description; with `values`, only these
   * are valid.
   */
  readonly options?: Readonly<Record<Option, string | OptionChoice>>;
  /**
   * The settings that a search or a campaign draws. A list has values of one of the `options`, and
   * an object declares an option that dsp passes to the servers itself [none].
   */
  readonly varied?: Readonly<Record<string, readonly string[] | VariedSetting>>;
  /** Workloads that a campaign draws from, unless `--workload` names one [none]. */
  readonly variedWorkloads?: readonly string[];
  /** `put` stores strings up to this length, so sweeps and campaigns try large values [none]. */
  readonly valueBytesMax?: number;
  /** Its code calls `failpoint()`, so `--nemesis all` includes `failpoint` [false]. */
  readonly failpoints?: boolean;
  /** What it guarantees. That selects a sweep's steps, checks and workloads [assumed]. */
  readonly promises?: Promises;
  /** Bounds that it must keep while no fault is active [not judged]. */
  readonly calm?: CalmDefinition;
  /**
   * Addresses outside the cluster that its nodes may use, and thus modify: `'localhost:5432'`,
   * `'sandbox.example.com:443'`, or the path of a Unix socket [none].
   */
  readonly outside?: readonly string[];
  /** The fewest nodes it runs with [1]. */
  readonly nodesMin?: number;
  /**
   * The longest time in seconds without any successful operation while a majority of the members is
   * up and connected, whatever faults the others have [not judged].
   */
  readonly stallSecondsMax?: number;
  /**
   * The calls that its sessions have for the built-in workloads, such as `get` or `enqueue` [none].
   * User-defined workloads use the session directly.
   */
  readonly offers?: readonly (keyof KnownCalls)[];
  /**
   * Opens a client's session with one node, through the link at the address. `nodes` in the second
   * argument has the addresses of all nodes, for a client that finds the leader itself.
   */
  connect(address: NodeAddress<Port>, context: ConnectContext<Option, Port>): Awaitable<Session>;
  /**
   * Called once, when all members are ready and before the cluster has to settle, for example to
   * form a replica set or to create a topic or a schema. `nodes` has the addresses for clients, by
   * the names that members use for each other (`n1`). Not called again when members are restarted.
   */
  setUp?(nodes: NodeAddresses<Port>, context: SetUpContext<Option>): unknown;
  /**
   * Variables for a command that is the load (`dsp sweep -- COMMAND`). It is called for each run of
   * the command, with the nodes in turn [none].
   */
  commandEnvironment?(
    address: NodeAddress<Port>,
    context: CommandContext<Option, Port>,
  ): Readonly<Record<string, string | number>>;
}

/** An option with a fixed set of values. */
export interface OptionChoice {
  readonly description: string;
  readonly values: readonly string[];
}

/**
 * Adds types to a definition: its sessions must have the calls that it offers, and its functions
 * receive the options and ports that it declares. It is checked when the file is loaded.
 */
export function defineSystem<
  const Offered extends keyof KnownCalls = never,
  Session extends Pick<KnownCalls, Offered> = NodeAddress & Pick<KnownCalls, Offered>,
  const Option extends string = never,
>(
  definition: Omit<RolesDefinition<Session, Option>, 'offers'> & Offering<Offered> & HasRoles,
): RolesDefinition<Session>;
export function defineSystem<
  const Option extends string = never,
  const Port extends string = never,
>(
  definition: Omit<SystemDefinition<never, Option, Port>, 'offers' | 'connect'> & ForActions,
): SystemDefinition<NodeAddress<Port>>;
export function defineSystem<
  Session extends Pick<KnownCalls, Offered> & SessionFields,
  const Offered extends keyof KnownCalls = never,
  const Option extends string = never,
  const Port extends string = never,
>(
  definition: Omit<SystemDefinition<Session, Option, Port>, 'offers'> & Offering<Offered>,
): SystemDefinition<Session>;
export function defineSystem(definition: object): object {
  return definition;
}

/** Selects the first overload, before the types of any function's parameters are inferred. */
type HasRoles = { readonly roles: unknown } | { readonly compose: unknown };

/** Actions use `http`, so their system needs no session. A stock client brings its own. */
interface ForActions {
  readonly connect?: undefined;
  readonly offers?: undefined;
}

interface Offering<Offered> {
  readonly offers?: readonly Offered[];
}

/** A system of several programs, such as a service with its database. */
export interface RolesDefinition<
  Session extends object = object,
  Option extends string = string,
> extends Omit<SystemDefinition<Session, Option>, keyof ServerDefinition | 'ports' | 'connect'> {
  /** Compose files whose services are the roles, relative to the configuration file. */
  readonly compose?: ComposeSource;
  /** With `compose`, these override single fields of its roles, or add roles. */
  readonly roles?: Readonly<Record<string, RoleDefinition<Option>>>;
  /**
   * With `addresses`, keys get a prefix for each run [true]. False says that `setUp` or a job
   * removes the data of earlier runs.
   */
  readonly keyPrefix?: boolean;
  /** The roles that clients use [those with ports on which no other role depends]. */
  readonly clients?: string | readonly string[];
  /** Opens a client's session with one node [the session is the node's address]. */
  connect?(address: NodeAddress, context: ConnectContext<Option>): Awaitable<Session>;
}
