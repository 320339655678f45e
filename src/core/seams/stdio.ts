/**
 * The interfaces for Maelstrom-style nodes, which have no ports. They read messages on standard
 * input and write them on standard output, one JSON object a line, and dsp is their network. See
 * `docs/guides/maelstrom.md`.
 */
import type { HostPair, NodeId } from '../model/ids.ts';
import type { Random } from '../random.ts';
import type { CallReturnType } from './calls.ts';

/** The content of a message. */
export interface MessageBody {
  readonly type: string;
  readonly [field: string]: unknown;
}

export interface StdioSettings {
  /** Program and arguments, as the user gave them. */
  readonly command: readonly string[];
  /** Draws the latency of one message between servers. */
  readonly latencyMs: (random: Random) => number;
  /** Whether all messages take equally long, and so keep their order. */
  readonly keepsOrder: boolean;
  /** Sent after `init`, at every start of a node. */
  readonly greeting: MessageBody | undefined;
  /** What is also written to the terminal. */
  readonly echoed: ReadonlySet<'stderr' | 'send' | 'recv'>;
}

export interface StdioContext {
  readonly options: Readonly<Record<string, string>>;
  readonly workload: string | undefined;
  readonly nodes: readonly NodeId[];
}

/** The fields that a successful response must have. */
export type ResponseFields = Readonly<Record<string, CallReturnType>>;

export interface MessageCalls {
  /**
   * Resolves with the response of type `TYPE_ok`, or with that of type `error`. Any other response
   * is a bug in the node's program, and ends the run.
   */
  request(body: MessageBody, fields: ResponseFields, signal: AbortSignal): Promise<MessageBody>;
}

export type MessageFault = 'lose' | 'duplicate';

/** Faults of single messages between nodes. */
export interface MessageFaults {
  /** The chance that a message between these pairs is hit, from now on; 0 heals. */
  set(fault: MessageFault, share: number, pairs: readonly HostPair[]): void;
  /** How many were hit in the run. */
  count(fault: MessageFault): number;
}

/** The messages of a run, as sent. Those to and from services count as the servers'. */
export interface MessageCounts {
  readonly clients: number;
  readonly servers: number;
  /** Messages dropped by partitions, dead receivers and `lost-message`. */
  readonly dropped: number;
}

/** The mark with the counts, at the end of the history. */
export const messagesCounted = 'messages';
