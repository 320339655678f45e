/**
 * What each kind of program may see and change (ADR 59). `startUserProgram` applies `signals`,
 * `src/runtimes/files/views.ts` applies `files`, and the manual's table is written from this one.
 */

export interface ProgramRights {
  readonly what: string;
  /**
   * - `descendants`: only what it has started itself.
   * - `sandbox`: the programs of its sandbox, which are the only processes that it sees.
   */
  readonly signals: 'descendants' | 'sandbox' | 'any';
  /** `private-side-by-side`: the host's files, unless other clusters may run at the same time. */
  readonly files: 'private' | 'private-side-by-side' | 'host';
  /** What it can reach, for the manual. */
  readonly network: string;
}

const ofRun = 'the run, and `outside`';

export const programKinds = {
  node: {
    what: 'a node or set-up job',
    signals: 'descendants',
    files: 'private-side-by-side',
    network: ofRun,
  },
  imageStandIn: {
    what: 'a Compose service as a process, also from `compose.programs`',
    signals: 'descendants',
    files: 'private',
    network: ofRun,
  },
  initScript: {
    what: "a database's init script",
    signals: 'descendants',
    files: 'private',
    network: 'nothing, unless `outside` has a host',
  },
  // It receives its addresses, which may be those of a running cluster.
  client: {
    what: 'a client program',
    signals: 'descendants',
    files: 'private-side-by-side',
    network: 'anything',
  },
  // It talks on stdin and stdout, and its system has no database to be confused with another.
  maelstromNode: {
    what: 'a Maelstrom node',
    signals: 'descendants',
    files: 'private-side-by-side',
    network: 'anything',
  },
  loadCommand: {
    what: 'a command as the load',
    signals: 'sandbox',
    files: 'private',
    network: ofRun,
  },
  startScript: {
    what: 'the start script of `dsp init`',
    signals: 'sandbox',
    files: 'private',
    network: 'nothing',
  },
  // Its reports and screenshots belong in the project.
  testCommand: {
    what: 'the test command of `dsp explore` and `dsp record`',
    signals: 'descendants',
    files: 'host',
    network: ofRun,
  },
  // Its purpose is to reach what dsp has not started, as with `ssh`, `kubectl` or `kill`.
  faultCommand: {
    what: 'a fault command of a running cluster',
    signals: 'any',
    files: 'host',
    network: 'anything',
  },
  // dsp gives it its arguments, and no connection variables.
  tool: {
    what: 'a demo node, a simulated database, and tools such as `initdb` or `docker build`',
    signals: 'any',
    files: 'host',
    network: 'anything',
  },
} as const satisfies Record<string, ProgramRights>;

export type ProgramKind = keyof typeof programKinds;

/** `sharesHost`: other clusters may run at the same time. */
export function hasPrivateFiles(kind: ProgramKind, sharesHost: boolean | undefined): boolean {
  const { files } = programKinds[kind];
  return files === 'private' || (files === 'private-side-by-side' && sharesHost === true);
}
