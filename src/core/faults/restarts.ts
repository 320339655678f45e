/** The shutdowns that the `restart` nemesis caused, as the history records them. */
import { evidenceOf } from './evidence.ts';
import { fields } from '../data/fields.ts';
import { type Entry, nemesisProcess } from '../history/entry.ts';
import type { Terminated } from '../seams/runtime.ts';

/**
 * How long a node gets between its stop signal and SIGKILL, by default. Compose waits 10 s and
 * Kubernetes 30 s. With either, a server that ignores the signal would be restarted only once or
 * twice in a run of 15 s.
 */
export const defaultGraceSeconds = 5;
/**
 * The longest grace period, as in Kubernetes. An operation of a nemesis must end within a minute.
 */
export const graceSecondsMax = 30;

/** How one node shut down, as the nemesis records it in the evidence of its history entry. */
export interface Shutdown extends Pick<Terminated, 'how' | 'orphans' | 'behindShell'> {
  readonly signal: string;
  /** When the signal was sent, by the cluster's clock: subtract the history's `originNs`. */
  readonly atNs: number;
  readonly graceSeconds: number;
  readonly endedBy: Terminated['by'];
  /** From the signal to the exit. */
  readonly tookMs: number;
  /** From the signal to the last moment at which its client port was seen to be open. */
  readonly listenedMs: number;
}

export interface RecordedShutdown extends Shutdown {
  readonly node: string;
  /** The entry that has the evidence. */
  readonly index: number;
}

/** The completion of each `start` has the shutdowns of its rolling restart, by node. */
export function shutdownsIn(entries: Iterable<Entry>): RecordedShutdown[] {
  const process = nemesisProcess('restart');
  return [...entries]
    .filter((entry) => entry.process === process && entry.type !== 'invoke')
    .flatMap(({ index, value }) =>
      Object.entries(evidenceOf(value).shutdowns ?? {})
        .filter(([, shutdown]) =>
          timeFields.every((time) => Number.isFinite(fields(shutdown)[time])),
        )
        .map(([node, shutdown]) => Object.assign({}, shutdown as Shutdown, { node, index })),
    );
}

const timeFields = ['atNs', 'tookMs', 'listenedMs'];

/**
 * A restart may take this many times as long as the first start: one attempt may fail because a
 * dependency was down, and the host is busier.
 */
export const firstStartFactor = 3;
