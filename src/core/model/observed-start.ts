/**
 * What dsp saw while a project's script started its cluster (ADR 57). Paths are absolute. Moments
 * are positions in the trace, and so can only be compared.
 */
import type { TransportProtocol } from '../seams/traffic.ts';

/** One execution of a program, with its threads and the forks that execute no other program. */
export interface ProgramRun {
  readonly parent: ProgramRun | undefined;
  readonly program: string;
  readonly words: readonly string[];
  readonly environment: ReadonlyMap<string, string>;
  readonly folder: string;
  readonly startedAt: number;
  /** Its processes that have not ended, as the sandbox numbers them. */
  readonly pids: Set<number>;
  /** An exit status or a signal. A daemon has one, although a fork of it still runs. */
  status: number | string | undefined;
  /** When the last of its processes ended. */
  endedAt: number | undefined;
  /** What it read from standard input. */
  input: string;
  /** The end of what it wrote to standard output and error, with one character for each byte. */
  output: string;
  readonly bound: BoundPort[];
  /** Those that it has asked for, with or without success. */
  readonly wantedPorts: Set<number>;
  /** The last moment at which it connected to a port or to the path of a socket. */
  readonly connected: Map<number | string, number>;
  readonly read: Set<string>;
  /** Files that it opened for writing or renamed, and its sockets. */
  readonly written: Set<string>;
  /** Those that it opened with their content kept. */
  readonly updated: Set<string>;
  readonly madeFolders: Set<string>;
  readonly removed: Set<string>;
  readonly synced: Set<string>;
  /** What it could not rename, because the kernel saw two file systems. */
  readonly unmoved: Set<string>;
}

export interface BoundPort {
  /** The socket's inode. */
  readonly socket: string;
  readonly port: number;
  readonly boundAt: number;
}

export interface ServedPort extends BoundPort {
  readonly protocol: TransportProtocol;
}

/** A program that still listened when the observation ended. */
export interface ObservedServer {
  readonly run: ProgramRun;
  /** It and its descendants. */
  readonly family: readonly ProgramRun[];
  readonly ports: readonly ServedPort[];
  readonly isDaemon: boolean;
}

/** What is known of a script even if it has failed. */
export interface ObservedScript {
  /** Where the script ran, without symbolic links. */
  readonly folder: string;
  readonly command: readonly string[];
  /** The variables with which the script began. */
  readonly environment: ReadonlyMap<string, string>;
  /** The paths that it ran, read, moved or linked before it had replaced their content. */
  readonly originals: ReadonlySet<string>;
  /** In the order of their starts. */
  readonly runs: readonly ProgramRun[];
  readonly servers: readonly ObservedServer[];
  /** The folder below which all files are as the script and the stopped servers left them. */
  readonly root: string;
}

export interface ObservedStart extends ObservedScript {
  /** The programs that had not ended before the servers were stopped. */
  readonly unfinished: ReadonlySet<ProgramRun>;
  /** These entries of a folder as a `.tar.gz`; undefined if it is too large. */
  archive(folder: string, entries: readonly string[]): Uint8Array | undefined;
}

/** For messages: the program's name, with its script if it is an interpreter. */
export function titleOf({ program, words }: ProgramRun): string {
  const [name, script = ''] = [program, words[1]].map((path) => path?.split('/').at(-1));
  return /^[^-].*\.([cm]?[jt]s|py|rb|pl|lua|sh)$/.test(script) ? `${name} ${script}` : name!;
}

/** From its parent up to the script. */
export function ancestorsOf(run: ProgramRun): ProgramRun[] {
  const ancestors: ProgramRun[] = [];
  for (let each = run.parent; each !== undefined; each = each.parent) ancestors.push(each);
  return ancestors;
}

export const familyOf = (head: ProgramRun, runs: readonly ProgramRun[]): ProgramRun[] =>
  runs.filter((run) => run === head || ancestorsOf(run).includes(head));

/** Whether the program connected to the server after that had begun to listen. */
export const hasCalled = ({ connected }: ProgramRun, { ports, family }: ObservedServer): boolean =>
  ports.some(({ port, boundAt }) => (connected.get(port) ?? 0) > boundAt) ||
  connected
    .keys()
    .some((path) => typeof path === 'string' && family.some(({ written }) => written.has(path)));

/** How long a call of `sleep` lasts; undefined for another program. */
export function sleepSecondsOf({ program, words }: ProgramRun): number | undefined {
  if (!program.endsWith('/sleep')) return undefined;
  const seconds = /^([\d.]+)s?$/.exec(words[1] ?? '')?.[1];
  return seconds === undefined ? Infinity : Number(seconds);
}
