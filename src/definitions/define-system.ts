/**
 * Lets a `dsp.config.ts` define a server to test. `system.ts` converts the definition into a system
 * of the harness; there the file and the system's name are known for error messages.
 */
import type { Described } from '../core/described.ts';
import type { ServerNode } from '../core/seams/role.ts';
import type {
  ConnectContext,
  NodeAddress,
  NodeAddresses,
  NodeStatus,
  OptionValues,
  SessionFields,
  SetUpContext,
} from '../core/seams/system.ts';
import type { ProbeName } from '../links/probes-by-name.ts';
import type { KnownCalls } from '../../workloads/registry.ts';

/**
 * An unmodified server. Requires an image, a command, or both: without a command it runs in
 * containers only. `Option` is the union of its options' names, `Port` that of the names in
 * `ports.others`.
 */
export interface SystemDefinition<
  Session extends object = object,
  Option extends string = string,
  Port extends string = string,
> extends Described {
  /** The image of its containers. `--image NAME=IMAGE` overrides it. */
  readonly image?: string;
  /** Program and arguments; by default the image's own command. */
  readonly command?: readonly string[] | ((node: ServerNode<Option>) => readonly string[]);
  readonly environment?: Environment | ((node: ServerNode<Option>) => Environment);
  /** Another version, for `--nemesis upgrade`: what differs from this one. */
  readonly next?: NextVersion<Option>;
  readonly ports: Ports<Port>;
  /** The folder in its container that is stored on its disk [/data]. */
  readonly dataFolder?: string;
  /**
   * The options that `--option NAME=VALUE` accepts, with a description; with `values`, only these
   * are valid.
   */
  readonly options?: Readonly<Record<Option, string | OptionChoice>>;
  /** Values of options that a campaign tries under some seeds [none]. */
  readonly varied?: Readonly<Record<string, readonly string[]>>;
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
  connect(address: NodeAddress<Port>, told: ConnectContext<Option, Port>): Awaitable<Session>;
  /**
   * Called once, when all members are ready and before the cluster has to settle, for example to
   * form a replica set or to create a topic or a schema. `nodes` has the addresses for clients, by
   * the names that members use for each other (`n1`). Not called again when members are restarted.
   */
  setUp?(nodes: NodeAddresses<Port>, context: SetUpContext<Option>): unknown;
  /**
   * The node is ready unless this returns false or throws. By default a node is ready when it
   * answers `clientProbe`.
   */
  ready?(address: NodeAddress<Port>, asked: Asked<Option>): unknown;
  /**
   * The leader that the node knows, and its generation, for faults that target leaders and for the
   * report. The cluster counts as settled when every node names the same leader.
   */
  status?(address: NodeAddress<Port>, asked: Asked<Option>): Awaitable<OwnStatus>;
  /**
   * Whether the cluster is ready for clients. By default every node must answer and name the same
   * leader.
   */
  settled?(statuses: readonly NodeStatus[], nodes: number): boolean;
  /** A request that a node answers at its first peers' port: a protocol's name, or bytes [http]. */
  readonly probe?: ProbeName | Probe;
  /** The same for its client port, if that uses another protocol [probe]. */
  readonly clientProbe?: ProbeName | Probe;
}

/** What differs in another version of the system; its environment is added to the system's own. */
export type NextVersion<Option extends string = string> = Pick<
  SystemDefinition<object, Option>,
  'image' | 'command' | 'environment'
>;

/** The ports at which a member listens; the same on every member. */
export interface Ports<Port extends string = string> {
  readonly client: number;
  /** The ports that members use to reach each other [the client port]. */
  readonly peers?: readonly number[];
  /** Other ports that clients use, by name: `{ sentinel: 26379 }`. */
  readonly others?: Readonly<Record<Port, number>>;
}

/** An option with a fixed set of values. */
export type OptionChoice = { readonly values: readonly string[] } & (
  | { readonly description: string }
  | { /** @deprecated Use `description`. */ readonly says: string }
);

export type Environment = Readonly<Record<string, string>>;

/** The node whose status is requested, and a signal that aborts at the timeout. */
export interface Asked<Option extends string = string> {
  readonly node: string;
  readonly options: OptionValues<Option>;
  readonly signal: AbortSignal;
}

export interface OwnStatus {
  /** A host name of the cluster, such as `n1`. Absent while no leader is known. */
  readonly leader?: string | undefined;
  /** If two nodes claim to lead, the one with the higher generation counts as the leader [0]. */
  readonly generation?: number;
  /**
   * What the node holds, such as `{ watches: { count: 3, max: 100 } }`; `max` is the limit once it
   * gets no more requests.
   */
  readonly held?: NodeStatus['held'];
}

export interface Probe {
  /** Bytes to which the node answers with at least one byte. */
  readonly ask: string | Uint8Array;
  /** The node sends something as soon as it accepts a connection [false]. */
  readonly greets?: boolean;
}

export type Awaitable<T> = T | Promise<T>;

/**
 * Adds types to a definition: its sessions must have the calls that it offers, and its functions
 * receive the options and ports that it declares. It is checked when the file is loaded.
 */
export const defineSystem = <
  Session extends Pick<KnownCalls, Offered> & SessionFields,
  const Offered extends keyof KnownCalls = never,
  const Option extends string = never,
  const Port extends string = never,
>(
  definition: Omit<SystemDefinition<Session, Option, Port>, 'offers'> & {
    readonly offers?: readonly Offered[];
  },
): SystemDefinition<Session> => definition;
