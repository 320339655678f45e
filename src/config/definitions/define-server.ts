/**
 * The settings of one server program, which a system and a role have in common. Square brackets in
 * the comments give defaults.
 */
import type { SurvivableDamage } from '../../core/faults/disk-damage.ts';
import type { MembershipDefinition } from '../../core/seams/membership.ts';
import type { RestartPolicy, RoleNode } from '../../core/seams/role.ts';
import type { NodeStatus, OptionValues, NodeAddress } from '../../core/seams/system.ts';
import type { ProbeName } from '../../network/links/probes-by-name.ts';

/** The ports at which a member listens; the same on every member. */
export interface Ports<Port extends string = string> {
  readonly client: number;
  /** The ports that members use to reach each other [the client port]. */
  readonly peers?: readonly number[];
  /** The UDP ports at which it receives datagrams from other nodes [none]. */
  readonly udp?: readonly number[];
  /** Ports that need not be open. Every other node has a link to them [none]. */
  readonly optional?: readonly number[];
  /** Other ports that clients use, by name: `{ sentinel: 26379 }`. */
  readonly others?: Readonly<Record<Port, number>>;
}

/** Environment variables, by name. */
export type Environment = Readonly<Record<string, string>>;

/** The node whose status is requested, and a signal that aborts at the timeout. */
export interface StatusContext<Option extends string = string> {
  readonly node: string;
  readonly options: OptionValues<Option>;
  readonly signal: AbortSignal;
  /**
   * Present when dsp compares replicas, so compute a costly `state` only then. A store that keeps
   * old versions should return its state at `index`, if that is given. Others ignore `index`.
   * `isIdle` says that the clients begin no operation meanwhile.
   */
  readonly digest?: { readonly index?: number; readonly isIdle: boolean };
}

/** What `status` returns: one node's view of the cluster. */
export interface ReportedStatus {
  /** A host name of the cluster, such as `n1`. Absent while no leader is known. */
  readonly leader?: string | undefined;
  /** Instead of `leader`, one for each key, queue or shard: `{ orders: 'n1', mail: 'n2' }`. */
  readonly leaders?: Readonly<Record<string, string | null | undefined>> | undefined;
  /** If two nodes claim to lead, the one with the higher generation counts as the leader [0]. */
  readonly generation?: number;
  /** The index up to which the node knows its log to be committed: Raft's commit index. */
  readonly highWaterMark?: number | bigint | string | null | undefined;
  /** A checksum of its data. A server's own reply may have anything else under this name. */
  readonly state?: ReportedState | object | string | number | boolean | null | undefined;
  /**
   * The node's backlogs, such as `{ watches: { count: 3, max: 100 } }`. `max` is the limit once it
   * gets no more requests.
   */
  readonly held?: NodeStatus['held'];
}

/** A replica's data at one position of its log. Both must be read in one atomic step. */
export interface ReportedState {
  /** The last entry that was applied to the data. */
  readonly index: number | bigint | string;
  /** The same on all replicas that have the same data. */
  readonly digest: number | bigint | string;
  /** What else the digest depends on, such as a version. Only equal scopes are compared. */
  readonly scope?: number | bigint | string | undefined;
}

/** A request that makes a node respond, so that dsp can test whether it is ready. */
export interface Probe {
  /** Bytes to which the node responds with at least one byte. */
  readonly ask: string | Uint8Array;
  /** The node sends something as soon as it accepts a connection [false]. */
  readonly greets?: boolean;
}

export type Awaitable<T> = T | Promise<T>;

/**
 * An unmodified server. Requires an image, a command, or both: without a command it runs in
 * containers only. `Option` is the union of its options' names, `Port` that of the names in
 * `ports.others`.
 */
export interface ServerDefinition<Option extends string = string, Port extends string = string> {
  /** The image of its containers. `--image NAME=IMAGE` overrides it. */
  readonly image?: string;
  /** Program and arguments; by default the image's own command. */
  readonly command?: readonly string[] | ((node: RoleNode<Option>) => readonly string[]);
  readonly environment?: Environment | ((node: RoleNode<Option>) => Environment);
  /** The version or commit of the program, which reports quote [none]. */
  readonly version?: string;
  /** The version for `--nemesis upgrade`, as the fields that differ from this one. */
  readonly next?: NextVersion<Option>;
  /** How to list, remove and add members, so that a sweep changes them under faults [none]. */
  readonly membership?: MembershipDefinition<Option, Port>;
  /** The damage to one node's disk that it survives, so that a sweep tries it [none]. */
  readonly survives?: readonly SurvivableDamage[];
  /** The folder in its container that is stored on its disk [/data]. */
  readonly dataFolder?: string;
  /** The signal that `--nemesis restart` sends [SIGTERM, or the STOPSIGNAL of its image]. */
  readonly stopSignal?: string;
  /** The time from that signal until it is killed, at most 30 [5]. */
  readonly stopGraceSeconds?: number;
  /** Extra time for its first start, even if it is idle. `readyTimeoutMs` overrides it [0]. */
  readonly startPeriodSeconds?: number;
  /** Restarts a node that exits, which is then a warning instead of a violation ['no']. */
  readonly restart?: 'no' | RestartPolicy['condition'] | RestartPolicy;
  /**
   * The node is ready unless this returns false or throws. By default a node is ready when it
   * responds to its probe or, without one, serves connections at its client port.
   */
  ready?(address: NodeAddress<Port>, context: StatusContext<Option>): unknown;
  /**
   * The leader that the node knows, and its generation, for faults that target leaders and for the
   * report. The cluster counts as settled when every node names the same leader.
   */
  status?(address: NodeAddress<Port>, context: StatusContext<Option>): Awaitable<ReportedStatus>;
  /**
   * Whether the cluster is ready for clients. By default every node must respond and name the same
   * leader.
   */
  settled?(statuses: readonly NodeStatus[], nodes: number): boolean;
  /** A request that tests readiness: a protocol's name, or bytes [none; simulated: http]. */
  readonly probe?: ProbeName | Probe;
  /** Replaces `probe` at the client port, if the first peer port uses another protocol [probe]. */
  readonly clientProbe?: ProbeName | Probe;
  /**
   * As a process, each node writes to a copy of its working folder, which lasts until the run ends
   * [true for the services of a Compose file]. With `false`, it writes to your real files, even
   * beside other clusters.
   */
  readonly privateFiles?: boolean;
}

/** The fields that differ in a server's next version. Its environment extends the server's. */
export type NextVersion<Option extends string = string> = Pick<
  ServerDefinition<Option>,
  'image' | 'command' | 'environment'
>;
