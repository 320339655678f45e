/** A role of a system: one program with its nodes, such as a service or its database. */
import type { ComposeSource } from '../compose/project.ts';
import type { NodeCommandName } from '../core/seams/external.ts';
import type {
  ContainerSettings,
  ImageBuild,
  PrepareContext,
  RoleNode,
  SteppedServer,
} from '../core/seams/role.ts';
import type { Address, NodeAddress, NodeStatus, ConnectContext } from '../core/seams/system.ts';
import type { ProbeName } from '../links/probes-by-name.ts';
import type {
  Asked,
  Awaitable,
  Environment,
  OwnStatus,
  Ports,
  Probe,
  SystemDefinition,
} from './define-system.ts';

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
  /** Another version, for `--nemesis upgrade`: what differs from this one. */
  readonly next?: NextVersion<Option>;
  /** The folder in its container that is stored on its disk [/data]. */
  readonly dataFolder?: string;
  /** What `--nemesis restart` sends it [SIGTERM, or the STOPSIGNAL of its image]. */
  readonly stopSignal?: string;
  /** How long it then has until it is killed [5]. More than 30 counts as 30. */
  readonly stopGraceSeconds?: number;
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

export interface RoleDefinition<
  Option extends string = string,
  Port extends string = string,
> extends ServerDefinition<Option, Port> {
  /** Absent for a worker or a job, which no node connects to. */
  readonly ports?: Ports<Port>;
  /**
   * Nodes that already run, by name: `{ n1: '10.0.0.1', n2: 'db2.test:2379' }`. dsp does not start
   * them, and leaves them running. The default port is `ports.client`.
   */
  readonly addresses?: Readonly<Record<string, string>>;
  /** For `addresses`: program and arguments that do this to a node. Each needs its opposite. */
  readonly commands?: {
    readonly [Name in NodeCommandName]?:
      | readonly string[]
      | ((node: TargetNode) => readonly string[]);
  };
  /** The time for each of `commands`, and then again for its effect [30]. */
  readonly commandTimeoutSeconds?: number;
  /**
   * The number of its nodes [1]; `'nodes'` follows `--nodes`. One node has the role's name, several
   * are `api-1`, `api-2`. A list gives each node a name.
   */
  readonly count?: number | 'nodes' | readonly string[];
  /** Roles that must be ready, or for jobs finished, before this one first starts. */
  readonly dependsOn?: readonly string[];
  /** It runs once, to its end, before the load: a migration. It must exit with 0 [false]. */
  readonly job?: boolean;
  /**
   * False keeps nemeses away from its nodes and their links [true]. With `'links'` its nodes are
   * left alone and calls to them can still fail: for the mock of an outside service.
   */
  readonly faults?: boolean | 'links';
  /** A database or the like: `--nemesis restart` strikes it only if it is named [false]. */
  readonly readyMade?: boolean;
  /** Set by `postgres()`, `redis()` and `mysql()`, whose servers `--runtime sim` can run. */
  readonly stepped?: SteppedServer;
  /** More host names for its nodes. */
  readonly aliases?: readonly string[];
  /** The working folder of its command outside containers [that of dsp]. */
  readonly workingFolder?: string;
  /** What applies in containers only. */
  readonly container?: ContainerSettings | ((node: RoleNode<Option>) => ContainerSettings);
  /** Builds its image from a Dockerfile, in place of `image`. */
  readonly build?: ImageBuild;
  /** Called once in a run, before any node starts. An error ends the run with its message. */
  prepare?(context: PrepareContext<Option>): unknown;
  /** The `url` of a node at this address, in `nodes.NAME`. */
  url?(address: Address): string;
}

/** A node that a command or a user's nemesis strikes, with its own address and not a link's. */
export interface TargetNode extends Address {
  readonly id: string;
  readonly role: string;
}

/** What differs in another version of a server; its environment is added to the server's own. */
export type NextVersion<Option extends string = string> = Pick<
  ServerDefinition<Option>,
  'image' | 'command' | 'environment'
>;

/** A system of several programs, such as a service with its database. */
export interface RolesDefinition<
  Session extends object = object,
  Option extends string = string,
> extends Omit<SystemDefinition<Session, Option>, keyof ServerDefinition | 'ports' | 'connect'> {
  /** Compose files whose services are the roles, relative to the configuration file. */
  readonly compose?: ComposeSource;
  /** Beside `compose`, these change single fields of its roles, or add roles. */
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
