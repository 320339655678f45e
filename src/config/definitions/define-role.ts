/**
 * The type with which a `dsp.config.ts` defines a role: one program of a system with its nodes,
 * such as a service or its database. Square brackets in the comments give defaults.
 */
import type { EventSources } from '../../core/model/system-events.ts';
import type { NodeCommandName } from '../../core/seams/external.ts';
import type {
  ContainerSettings,
  HostMount,
  ImageBuild,
  PrepareContext,
  RoleNode,
  SteppedServer,
} from '../../core/seams/role.ts';
import type { Address } from '../../core/seams/system.ts';
import type { Ports, ServerDefinition } from './define-server.ts';

/** One program of a system and its nodes, such as a service, a worker or a database. */
export interface RoleDefinition<Option extends string = string, Port extends string = string>
  extends EventSources, ServerDefinition<Option, Port> {
  /** Absent for a worker or a job, which no node connects to. */
  readonly ports?: Ports<Port>;
  /**
   * Nodes that already run, by name: `{ n1: '10.0.0.1', n2: 'db2.test:2379' }`. dsp does not start
   * them, and leaves them running. The default port is `ports.client`.
   */
  readonly addresses?: Readonly<Record<string, string>>;
  /** For `addresses`: commands that kill and start, or pause and resume, a node. Only in pairs. */
  readonly commands?: {
    readonly [Name in NodeCommandName]?:
      | readonly string[]
      | ((node: TargetNode) => readonly string[]);
  };
  /** The time limit of each of `commands`, and again of the wait for its effect [30]. */
  readonly commandTimeoutSeconds?: number;
  /**
   * The number of its nodes [1]; `'nodes'` follows `--nodes`. One node has the role's name, several
   * are `api-1`, `api-2`. A list gives each node a name.
   */
  readonly count?: number | 'nodes' | readonly string[];
  /**
   * What differs between its nodes, by their names: `{ kv2: { ports: { client: 8002 } } }`. For
   * arguments and variables that differ, make `command` and `environment` functions of the node.
   */
  readonly members?: Readonly<Record<string, MemberDefinition<Port>>>;
  /** Roles that must be ready, or for jobs finished, before this one first starts. */
  readonly dependsOn?: readonly string[];
  /** The role runs once before the load, like a migration, and must exit with 0 [false]. */
  readonly job?: boolean;
  /**
   * Later runs of one command may restore a copy of the SQL databases instead of running this job
   * [true for a job of a Compose file in an isolated run].
   */
  readonly snapshot?: boolean;
  /**
   * False keeps nemeses away from its nodes and their links [true]. With `'links'` its nodes are
   * left alone and calls to them can still fail: for the mock of an outside service.
   */
  readonly faults?: boolean | 'links';
  /** A database or similar: `--nemesis restart` targets it only if it is named [false]. */
  readonly readyMade?: boolean;
  /** Set by `postgres()`, `redis()` and `mysql()`, whose servers `--runtime sim` can run. */
  readonly stepped?: SteppedServer;
  /** The role whose data it replicates. `sql` and the clients then leave it out by default. */
  readonly replicaOf?: string;
  /** Set by `postgres()`: how many standbys it asks for, and how to define their role. */
  readonly standbys?: {
    readonly count: number;
    readonly define: (options: StandbyOptions) => RoleDefinition;
  };
  /** Set by `mail()`, which needs no image and is not a role for clients. */
  readonly mailSink?: boolean;
  /** Additional host names for its nodes. */
  readonly aliases?: readonly string[];
  /** The working folder of its command outside containers [dsp's working folder]. */
  readonly workingFolder?: string;
  /**
   * As a process, its command exits with 0 and leaves the server running in the background, which
   * is then the node. Linux only [false].
   */
  readonly daemon?: boolean;
  /** Set for the services of a Compose file: their volumes outside containers, by node. */
  readonly mounts?: (node: string) => readonly HostMount[];
  /** Settings that apply only in containers. */
  readonly container?: ContainerSettings | ((node: RoleNode<Option>) => ContainerSettings);
  /** Builds its image from a Dockerfile, instead of using `image`. */
  readonly build?: ImageBuild;
  /** The platform of its image, such as `linux/amd64` [the Docker daemon's]. */
  readonly platform?: string;
  /** Called once in a run, before any node starts. An error ends the run with its message. */
  prepare?(context: PrepareContext<Option>): unknown;
  /** The `url` of a node at this address, in `nodes.NAME`. */
  url?(address: Address): string;
  /** A superuser's URL, if `url` is not one. `dsp explore` restores the database through it. */
  adminUrl?(address: Address): string;
}

/** The settings of one node that the other nodes of its role do not share. */
export interface MemberDefinition<Port extends string = string> {
  /** Each field replaces that of the role's `ports`. */
  readonly ports?: Partial<Ports<Port>>;
  /** Additional host names for this node. */
  readonly aliases?: readonly string[];
  /** The name that it has for itself, which resolves to it on every node [the node's name]. */
  readonly hostname?: string;
  /** The IPv4 address at which it and all other nodes expect it [one that dsp chooses]. */
  readonly ipAddress?: string;
  /** Nodes of its role that must be ready before it first starts. */
  readonly dependsOn?: readonly string[];
  /** Like `dependsOn`, but it waits only a few seconds: they may need it to become ready. */
  readonly startsAfter?: readonly string[];
}

export interface StandbyOptions {
  /** The primary's role. */
  readonly primary: string;
  /** These replace the primary's. */
  readonly settings?: Readonly<Record<string, string>>;
  readonly port?: number;
  /** The name by which the primary knows it [its node's]. */
  readonly applicationName?: string;
}

/** The target of a command or custom nemesis, with its direct address rather than a proxy's. */
export interface TargetNode extends Address {
  readonly id: string;
  readonly role: string;
}
