/**
 * The interface through which an exploration gets recorded traffic, and sends it to the service.
 */
import type { NodeId } from '../../../core/model/ids.ts';
import type { ResponseShape, ResponseValue } from '../../../core/model/traffic.ts';
import type {
  NoResponse,
  TrafficEntry,
  TrafficRequest,
  TrafficResponse,
} from '../../traffic/messages.ts';
import type { SentStep } from '../../traffic/script-journal.ts';

/** A request from a file, with what matters of its recorded response. */
export interface RecordedStep {
  readonly request: TrafficRequest;
  readonly shape: ResponseShape;
  readonly values: readonly ResponseValue[];
  /** Known in a regression test. */
  readonly endpoint?: string;
  /** What the user can do if it does not replay. */
  readonly hint?: string | undefined;
  /** The same, if the service seems to ask for a login. */
  readonly loginHint?: string | undefined;
}

/** Receives the requests, one at a time. */
export interface TrafficVisitor {
  /** Aborts when the rest of the time limit is needed to explore the requests so far. */
  readonly outOfTime: AbortSignal;
  /** Resolves to false if no more are wanted. */
  replay(step: RecordedStep): Promise<boolean>;
  /** For a request that a test is sending now. `forward` passes it on to the service. */
  observe(forward: () => Promise<TrafficEntry | undefined>): Promise<void>;
}

/** Why traffic has ended before its last request. */
export type EarlyEnd = 'out-of-time' | 'tests-failed';

export interface TrafficInput {
  /** Unknown for a command. */
  readonly count: number | undefined;
  /** The requests have no cookies, although their client had some. */
  readonly lacksCookies: boolean;
  /** The writing operations of the project's OpenAPI file. */
  readonly operations: readonly string[];
  /** The tables and columns that the original recording has shown to be incidental. */
  readonly ignore: readonly string[];
  /** What was left out of the recording, each as a phrase. Complete after `play`. */
  skipped(): string[];
  /** Reads the file, or runs the test command. */
  play(visitor: TrafficVisitor): Promise<EarlyEnd | void>;
  send(
    node: NodeId,
    request: TrafficRequest,
    timeoutMs: number,
  ): Promise<TrafficResponse | NoResponse>;
  /** Keeps what a regression test would need. */
  readonly journal: {
    add(step: SentStep): void;
    /** Gives the steps so far of one endpoint the name of another. */
    rename?(from: string, to: string): void;
    /** `steps` has the indexes of the steps that each subject's requests come from. */
    setPlan(steps: ReadonlyMap<string, readonly number[]>, ignore: readonly string[]): void;
  };
}
