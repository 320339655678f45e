/** One fault that lasts for a given time. Each kind of workload has its own load for it. */
import type { NemesisName } from '../../nemeses/registry.ts';

export interface TimedFault {
  readonly family: NemesisName;
  readonly value: object;
  /** From the completed `start` to the `stop`. A slow system gets longer, for enough requests. */
  readonly seconds: number;
  /** It is so long that the usual load would only build a backlog, so clients send a trickle. */
  readonly isLong?: true;
  /** The clients' timeout during this fault, if they are to give up early. */
  readonly giveUpMs?: number;
  /** If set, the fault is injected again and again until this much time has passed. */
  readonly repeatSeconds?: number;
  /** It hits only some requests, so its step needs more of them. */
  readonly isSampled?: true;
  /** Requests queue up while it lasts, which may start a retry storm. */
  readonly buildsBacklog?: true;
  /** It shows a bug only if other clients keep using the key of a request that it holds. */
  readonly needsContention?: true;
}
