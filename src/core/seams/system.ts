/**
 * The interface of the system under test. It defines how nodes start, how clients talk to them, and
 * which bugs can be planted. A system is independent of runtimes: it declares what a node needs,
 * such as addresses and folders, and the runtime supplies them.
 */
import type { CalmBounds } from '../model/calm.ts';
import type { NodeId } from '../model/ids.ts';
import type { OutsideAddress } from '../model/outside.ts';
import type { Plan } from '../model/plan.ts';
import type { Promises } from '../model/promises.ts';
import type { PassedSetting, SettingCheck } from '../model/read-back.ts';
import type { EventSources } from '../model/system-events.ts';
import type { PlannedRole } from '../model/topology.ts';
import type { Capability } from './capability.ts';
import type { ClientProgram } from './client-program.ts';
import type { MaintenanceTask } from './maintenance.ts';
import type { Address, Held, NodeAddress, NodeAddresses, OptionValues } from './node.ts';
import type { ComposeReading, Role, RuntimeName } from './role.ts';
import type { StdioContext, StdioSettings } from './stdio.ts';

export type {
  Address,
  NodeAddress,
  NodeAddresses,
  OptionValues,
  DigestRequest,
  NodeStatus,
  Held,
  ProbeScript,
  StatusOutcome,
} from './node.ts';

/** The configuration of one of dsp's own nodes at its start, as JSON. */
export interface NodeConfig {
  readonly id: NodeId;
  /** Where it listens, for peers and clients alike. */
  readonly listen: Address;
  /** How it reaches each peer: the address of the link from this node to that one. */
  readonly peers: Readonly<Record<NodeId, Address>>;
  /**
   * Whether the controller holds standard input open, so that the node can end when the controller
   * does.
   */
  readonly endsWithStdin: boolean;
  /** Kept across restarts. */
  readonly dataFolder: string;
  /**
   * Whether the controller injects faults into the node's clocks and disk, through files in the
   * data folder. If not, Env uses the host's own, at no cost.
   */
  readonly hasHostFaults: boolean;
  /** Where its trace events are appended, JSON lines. */
  readonly traceFile: string;
  /** Added to its host's monotonic clock to get true time, if that is not the controller's [0]. */
  readonly clockOffsetNs?: number;
  readonly seed: string;
  /** Planted bugs, `pattern/name`; the names identify the parts that they replace. */
  readonly bugs: readonly string[];
  readonly options: Readonly<Record<string, string>>;
}

/** One value in a register, set or list: JSON that is compared by its text. */
export type Value = number | string | null;

/** Returns the value, or a long string that stands for it (`padded-value.ts`). */
export type PadValue = NonNullable<ClientIdentity['pad']>;

/**
 * A client's session with the system. Its calls are further members of the same object, under the
 * names that the workloads declare (see `calls.ts`).
 */
export type Session<Calls extends object = object> = Calls & SessionFields;

/** The members that any session may have besides its calls. */
export interface SessionFields {
  /**
   * The node that responded last, for a client that moves between nodes, such as one that follows
   * the leader. Absent for a client that stays with the node that it was opened for.
   */
  readonly answeredBy?: string | undefined;
  /**
   * False once the connection is lost, so that the next operation opens another. A session without
   * this field is replaced whenever a call throws.
   */
  readonly isOpen?: boolean | (() => boolean);
  close?(): unknown;
}

/** The call that the nemesis `membership` uses to make nodes leave, in systems that support it. */
export interface LeaveCall {
  /** Makes the session's own node leave the cluster; resolves when the others can know it. */
  'leave-cluster'(signal: AbortSignal): Promise<void>;
}

/** How a planted bug can be exposed, and what detects it. */
export interface BugTrigger {
  /** Nemeses, any of which is enough; `clock+kill` for two that are needed together. */
  readonly under: readonly string[];
  /** Findings or checkers, any of which is enough. */
  readonly as: readonly string[];
  /** The workload that exposes it, if not its pattern's. */
  readonly workload?: string;
  /** Options of the run that are needed to expose it; they override its pattern's. */
  readonly options?: Readonly<Record<string, string>>;
  /** Minimum and maximum duration of faults, where the default is too short or too long. */
  readonly faultSeconds?: readonly [number, number];
}

export interface BugInfo {
  /** `pattern/name`. */
  readonly id: string;
  readonly mistake: string;
  readonly shows: BugTrigger;
}

/** `Opened` is the type of its sessions, if known. */
export interface System<Opened extends Session = Session> extends EventSources {
  readonly name: string;
  /** One sentence for `dsp list`. */
  readonly description: string;
  /** The fewest nodes it runs with. */
  readonly nodesMin: number;
  /** The definition has no `connect`, so its clients are actions with dsp's HTTP client. */
  readonly hasHttpClients?: boolean;
  /** The names of the calls that its sessions have. */
  readonly offers: readonly string[];
  /** The default workload on this system, if it is not the usual one. */
  readonly workload?: string;
  readonly bugs: readonly BugInfo[];
  /** The patterns that its nodes are composed of; their invariants judge the nodes' traces. */
  readonly patterns: readonly string[];
  /** Names and descriptions for `--option NAME=VALUE`. */
  readonly options: Readonly<Record<string, string>>;
  /**
   * The workload options that describe what the system guarantees under the given system options,
   * such as that its locks end with their holder's session. `--option` overrides them.
   */
  promises?(options: Readonly<Record<string, string>>): Readonly<Record<string, string>>;
  /** What its definition promises. It overrides those options. */
  readonly declared?: Promises;
  /** What the makers of a built-in server promise. */
  readonly documented?: Promises;
  /** The bounds that `calm` returns, if they are the same in every run. */
  readonly calmBounds?: CalmBounds;
  /**
   * Values of its options that a campaign tries under some seeds, because fixed options hide bugs.
   */
  readonly varied?: Readonly<Record<string, readonly string[]>>;
  /** For those that dsp passes to the servers itself: the name of the flag or variable. */
  readonly passedAs?: Readonly<Record<string, string>>;
  /** More such values, which make rare code common. The selftest does not draw them. */
  readonly rarePaths?: Readonly<Record<string, readonly string[]>>;
  /** Workloads that a campaign draws from, besides those of its patterns. */
  readonly variedWorkloads?: readonly string[];
  /** The length of the longest string that `put` stores; absent if it may not store any. */
  readonly valueBytesMax?: number;
  /** Its sessions are dsp's own: they use `pad`, and store strings up to this length. */
  readonly paddedBytesMax?: number;
  /** Its code calls `failpoint()`. */
  readonly failpoints?: boolean;
  /** What an operator does to it, by name. Only built-in systems have this. */
  readonly maintenance?: Readonly<Record<string, MaintenanceTask>>;
  /** Its bounds without faults. They are not judged if this is absent or returns undefined. */
  calm?(run: CalmContext): CalmBounds | undefined;
  /** System-wide resources to check for leaks, such as rows of a table, and how to count them. */
  readonly held?: Readonly<Record<string, Counted>>;
  /**
   * Sets of options with which the system keeps its guarantees, for tests of all options. Each
   * option is in at least one set.
   */
  readonly samples?: readonly Readonly<Record<string, string>>[];
  /** Throws a usage error for invalid values of its options; called before anything starts. */
  checkOptions?(options: Readonly<Record<string, string>>, nodes: number): unknown;
  /** Its roles by name. A system that declares none has one, `soleRole`. */
  readonly roles: Readonly<Record<string, Role>>;
  /** Present if its roles come from a Compose file. */
  readonly compose?: {
    /** The parts of clusters that can be roles of their own. */
    readonly separable: readonly string[];
    readonly read: (reading: ComposeReading) => Pick<System, 'roles' | 'plannedRoles' | 'notes'>;
  };
  /** What its nodes may use outside the cluster. */
  readonly outside?: readonly OutsideAddress[];
  /** What a plan records of the roles; absent for a system that declares none. */
  readonly plannedRoles?: readonly PlannedRole[];
  /** Lines for the user about parts of its definition that have no effect in this runtime. */
  readonly notes?: (runtime: RuntimeName) => readonly string[];
  /** Replaces the runtime's capabilities, for nodes that it does not start and link as usual. */
  readonly capabilities?: ReadonlySet<Capability>;
  /** Its nodes have no ports, and speak on standard input and output. */
  readonly stdio?: (context: StdioContext) => StdioSettings;
  /** The number in the name of its first node, if it has no roles [1]. */
  firstNode?(options: Readonly<Record<string, string>>): 0 | 1;
  /**
   * False if it has external roles whose data is removed before each run, so keys need no prefix.
   */
  readonly keyPrefix?: boolean;
  readonly sessions: SessionProperties;
  /**
   * The longest time without any successful operation while a majority of the nodes is up and
   * connected, whatever faults the others have, with these options. Not judged where it is absent
   * or undefined.
   */
  stallSecondsMax?(options: Readonly<Record<string, string>>): number | undefined;
  /** Opens a client's session through the given link address. */
  connect(address: NodeAddress, context: ConnectContext): Promise<Opened>;
  /** The variables of one run of a command that is the load. */
  commandEnvironment?(
    address: NodeAddress,
    context: CommandContext,
  ): Readonly<Record<string, string>>;
  /** Serves the sessions instead of `connect`. */
  readonly clientProgram?: ClientProgram;
  /**
   * Called once, when all nodes of a new cluster are ready and before it has to settle, for example
   * to form a replica set. The addresses are those of the clients' links, by the nodes' names.
   */
  setUp?(nodes: NodeAddresses, context: SetUpContext): Promise<void>;
  /** A stock client's own set-up, which follows `setUp`. It retries, and words its own errors. */
  setUpClient?(nodes: NodeAddresses, readyTimeoutMs: number, signal: AbortSignal): Promise<void>;
  /** Whether the nodes that serve clients have applied a setting. Only for known products. */
  checkSetting?(
    nodes: NodeAddresses,
    setting: PassedSetting,
    logOf: (node: string) => Iterable<string>,
  ): Promise<SettingCheck>;
  /** Nodes that serve no clients. Their clients use other nodes. */
  readonly withoutClients?: readonly NodeId[];
  /** The system has no leader that a fault could target. */
  readonly leaderless?: true;
}

export interface CalmContext extends Pick<
  Plan,
  'options' | 'nodes' | 'concurrency' | 'rateOpsPerSec' | 'workload'
> {
  readonly isVirtual: boolean;
}

interface Counted extends Pick<Held, 'max'> {
  count(context: { readonly nodes: NodeAddresses; readonly signal: AbortSignal }): unknown;
}

export interface SessionProperties {
  /** A client moves to the next node when its own refuses it for not being the leader. */
  readonly followLeader: boolean;
  /**
   * A session may behave differently from a new one, as in a driver's pool. So sessions are
   * replaced during the load, and the final reads are repeated on new ones.
   */
  readonly pooled: boolean;
}

/** What a system's `setUp` receives besides the addresses of the nodes. */
export interface SetUpContext<Option extends string = string> {
  readonly options: OptionValues<Option>;
  /** Aborts when the run is interrupted, a node ends, or the set-up times out. */
  readonly signal: AbortSignal;
}

/** What a system's `commandEnvironment` receives besides the address of one node. */
export interface CommandContext<Option extends string = string, Port extends string = string> {
  /** The nodes that serve clients, as the command can reach them. */
  readonly nodes: NodeAddresses<Port>;
  readonly options: OptionValues<Option>;
}

/** An address under which a node is known, and the clients' link to that port. */
export interface ClientRoute extends Address {
  readonly node: NodeId;
  readonly link: Address;
}

/** Identifies a client and the node that it connects to. */
export interface ClientIdentity<Option extends string = string> {
  /** Unique among all clients of the run, for at-most-once delivery. */
  readonly client: string;
  readonly node: NodeId;
  readonly options: OptionValues<Option>;
  /** Only dsp's own clients get it, in a sweep that pads values. */
  readonly pad?: (key: string, value: number | string) => number | string;
}

/** What a system's `connect` receives besides the address. */
export interface ConnectContext<
  Option extends string = string,
  Port extends string = string,
> extends ClientIdentity<Option> {
  /**
   * The address of every node, each through its own link from the clients, for a client that may
   * switch to another node.
   */
  readonly nodes: NodeAddresses<Port>;
}
