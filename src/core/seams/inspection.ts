/**
 * The inspection seam: a look at the state of the system, outside of any client's operation. The
 * run decides when to look and for how long to wait (`src/run/phases/inspector.ts`).
 */
import type { Ending, NoteMark } from '../model/action-marks.ts';
import type { PerformedAction } from '../history/performed-actions.ts';
import type { NodeId } from '../model/ids.ts';
import type { NodeAddresses } from './system.ts';

export interface InspectionContext {
  readonly nodes: NodeAddresses;
  /** A node that serves clients. */
  readonly node: NodeId;
  readonly options: Readonly<Record<string, string>>;
  readonly operations: readonly PerformedAction[];
  readonly signal: AbortSignal;
}

export interface Inspection {
  /** For messages: `once.deposit`. */
  readonly name: string;
  /** Whether it must also hold while faults and clients are at work. */
  readonly underLoad: boolean;
  /** Called before the first operation, to see what is there from the start. May reject. */
  begin?(context: InspectionContext): Promise<void>;
  /** Rejects if the system could not be read, which may be temporary. */
  look(context: InspectionContext): Promise<Look>;
}

export type Look =
  | { readonly state: 'holds'; readonly record: RecordLook }
  | {
      /** `late` may still come right; `broken` cannot. */
      readonly state: 'late' | 'broken';
      /** Completes a sentence that begins with the inspection's name. */
      readonly problem: string;
      /** How much is still to come, if that is known. */
      readonly missing?: number;
      readonly record: RecordLook;
    }
  /** An error in the user's code, which another look would repeat. */
  | { readonly state: 'mistaken'; readonly problem: string };

export type RecordLook = (
  note: NoteMark,
  circumstances: Ending & { readonly underLoad?: true; readonly times?: number },
) => void;
