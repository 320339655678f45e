/** A role of a system: one program with its nodes, such as a service or its database. */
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
   * Later runs of one command may start from a copy of the SQL databases in place of this job
   * [true for a job of a Compose file in an isolated run].
   */
  readonly snapshot?: boolean;
  /**
   * False keeps nemeses away from its nodes and their links [true]. With `'links'` its nodes are
   * left alone and calls to them can still fail: for the mock of an outside service.
   */
  readonly faults?: boolean | 'links';
  /** A database or the like: `--nemesis restart` strikes it only if it is named [false]. */
  readonly readyMade?: boolean;
  /** Set by `postgres()`, `redis()` and `mysql()`, whose servers `--runtime sim` can run. */
  readonly stepped?: SteppedServer;
  /** Set by `mail()`, which needs no image and is not a role for clients. */
  readonly mailSink?: boolean;
  /** More host names for its nodes. */
  readonly aliases?: readonly string[];
  /** The working folder of its command outside containers [that of dsp]. */
  readonly workingFolder?: string;
  /**
   * As a process, each node writes to a copy of its working folder, which lasts until the run ends
   * [true for the services of a Compose file, otherwise false].
   */
  readonly privateFiles?: boolean;
  /** Set for the services of a Compose file: their volumes outside containers, by node. */
  readonly mounts?: (node: string) => readonly HostMount[];
  /** What applies in containers only. */
  readonly container?: ContainerSettings | ((node: RoleNode<Option>) => ContainerSettings);
  /** Builds its image from a Dockerfile, in place of `image`. */
  readonly build?: ImageBuild;
  /** The platform of its image, such as `linux/amd64` [that of the Docker daemon]. */
  readonly platform?: string;
  /** Called once in a run, before any node starts. An error ends the run with its message. */
  prepare?(context: PrepareContext<Option>): unknown;
  /** The `url` of a node at this address, in `nodes.NAME`. */
  url?(address: Address): string;
  /** A superuser's URL, if `url` is not one. `dsp explore` restores the database through it. */
  adminUrl?(address: Address): string;
}

/** A node that a command or a user's nemesis strikes, with its own address and not a link's. */
export interface TargetNode extends Address {
  readonly id: string;
  readonly role: string;
}
