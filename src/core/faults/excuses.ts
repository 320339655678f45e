/**
 * The one table of what a fault excuses: which symptom, at which node, from when until when.
 *
 * The runtime asks it about each exit, and the `log-patterns` checker about each logged crash. An
 * excuse holds only at the node that has its cause. Whatever it does not list is a finding: a full
 * disk explains `panic: no space left on device`, but not a segmentation fault in the code that
 * handles that error.
 */
import type { Symptom } from '../text/crash-formats.ts';
import type { Crash } from '../text/crash-reports.ts';

interface Excuse {
  readonly symptoms: readonly Symptom[];
  /** The crash must name its cause with these words. */
  readonly naming?: RegExp;
  /** It does not cover a thread that dies while its process goes on. */
  readonly needsExit?: true;
  /** How long it outlasts its cause, unless the node starts again. Defaults to 0. */
  readonly graceSeconds?: number;
}

/** ENOSPC in the words of libc, Rust, Java, SQLite and MySQL, or a write that has failed. */
const fullDisk = new RegExp(
  [
    /ENOSPC|no space|(not enough|insufficient|out of|low on) (free |disk |storage )*space/,
    /(disk|storage|device|file ?system|table\b.*) ?(is )?full|SQLITE_FULL|quota exceeded/,
    /\b(errno|errcode|error( number| code)?)\W{1,3}28\b|I\/?O ?(error|exception)|short write/,
    /(can(no|')t|could not|(failed|unable) to|error( while)?) (writ|f?sync|flush|sav|persist|extend)/,
    /(write|sync|flush) (has )?(failed|error)|\b(p?write|f(data)?sync|fallocate)\(/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'i',
);

const absentPeer =
  /connect|ECONN|EPIPE|ENOTFOUND|EAI_AGAIN|unreachable|unavailable|no such host|time(d )?out|deadline|starting up|not ready|\b(join|leader|quorum|peer|EOF)/i;

/** The ways in which a program gives up on purpose. */
const givingUp = ['exit', 'abort', 'exception', 'panic'] as const;

const excuses = {
  /** While the disk is full. A node may notice a failed write only after space has been freed. */
  'full-disk': { symptoms: [...givingUp, 'assertion'], naming: fullDisk, graceSeconds: 10 },
  /**
   * From the failed call until the restart that heals it. Any call may fail, so no words can be
   * demanded. Programs assert that a call works, and a failed read through `mmap` raises SIGBUS.
   */
  'io-error': { symptoms: [...givingUp, 'assertion', 'bus-error'] },
  /** While a call hangs. A watchdog ends the node, which is a way to step down. */
  'hung-disk': { symptoms: [...givingUp, 'assertion'] },
  /**
   * Until the files are repaired. A node may refuse them in any way: etcd panics, and a store that
   * maps its pages follows a flipped pointer.
   */
  damage: { symptoms: [...givingUp, 'assertion', 'bus-error', 'memory-fault'] },
  /**
   * During a start that dsp repeats: without its peers or dependencies, or on a full disk. There
   * etcd says only that its log "cannot be repaired".
   */
  'failed-start': { symptoms: givingUp, needsExit: true },
  /** While dsp starts or kills several nodes, which it cannot do in the same instant. */
  'absent-peer': { symptoms: givingUp, naming: absentPeer, needsExit: true },
  /** From the request that removes the node from its cluster until it is a member again. */
  removal: { symptoms: ['exit', 'abort', 'exception'], needsExit: true },
} as const satisfies Record<string, Excuse>;

export type ExcusingCause = keyof typeof excuses;

export function isExcusedBy(cause: ExcusingCause, crash: Crash): boolean {
  const { symptoms, naming, needsExit }: Excuse = excuses[cause];
  if (!symptoms.includes(crash.symptom) || (needsExit && crash.casualty !== 'process'))
    return false;
  return naming === undefined || crash.explanation.some((line) => naming.test(line));
}

export function graceSecondsOf(cause: ExcusingCause): number {
  const { graceSeconds = 0 }: Excuse = excuses[cause];
  return graceSeconds;
}

/** The causes that the state of a modelled disk gives. */
export const causesOfDisk = (disk: {
  readonly isFull: boolean;
  readonly errors: object | null;
  readonly damage: readonly unknown[];
}): ExcusingCause[] => [
  ...(disk.isFull ? (['full-disk'] as const) : []),
  ...(disk.errors === null ? [] : (['io-error'] as const)),
  ...(disk.damage.length > 0 ? (['damage'] as const) : []),
];
