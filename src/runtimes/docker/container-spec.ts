/** Everything from which one container of a run is created. */
import type { Labels } from './labels.ts';

export interface ContainerSpec {
  readonly name: string;
  /** A description for messages and labels, such as `node n1`. */
  readonly role: string;
  readonly image: string;
  readonly platform?: string;
  readonly labels: Labels;
  /** The network's name, or `container:ID` to share another container's. */
  readonly network: string;
  /** `shareable`, or `container:ID` to share another container's /dev/shm and IPC objects. */
  readonly ipc?: string;
  /** Program and arguments, replacing the image's entrypoint and command. */
  readonly command?: readonly string[];
  /** Without `command`, `entrypoint` and `arguments` each override the image's value. */
  readonly entrypoint?: readonly string[];
  readonly arguments?: readonly string[];
  readonly workingFolder?: string;
  /** Read-only files and folders of this host, by mount point. */
  readonly files?: Readonly<Record<string, string>>;
  /** Like `files`, but writable. Unlike with `mounts`, a missing source is not created. */
  readonly sharedFiles?: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly hostname?: string;
  /** Additional entries of its hosts file. */
  readonly hosts?: readonly { readonly host: string; readonly ipAddress: string }[];
  /** Container ports that are published on loopback. */
  readonly ports?: readonly number[];
  /** Folders of this host or volumes, by mount point, which may end with options: `/data:ro`. */
  readonly mounts?: Readonly<Record<string, string>>;
  /** A folder in memory, empty at each start, that every user may write to. */
  readonly temporaryFolder?: string;
  readonly user?: string;
  /** Names are resolved by Docker's own table only, never by an outside DNS server. */
  readonly noExternalDns?: boolean;
  readonly capabilities?: readonly string[];
  /** Kernel settings of its own network namespace. */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** Called before each start, after the container has been created. */
  readonly beforeStart?: () => Promise<void>;
  /** Files to which its output is appended. */
  readonly output: { readonly stdout: string; readonly stderr: string };
}
