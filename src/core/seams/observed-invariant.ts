/**
 * An invariant as it is judged in a user's system, from events that dsp observed from outside.
 *
 * A demo's trace is complete and has exact times. Observed events are late, incomplete and only
 * partly ordered, and may show a state that never reached the disk or another node. So an invariant
 * states what it needs, and reports a violation only if no such gap can explain it.
 */
import type { NodeConditions } from '../event-rules/node-conditions.ts';
import type { PlannedRule } from '../model/event-rules.ts';
import type { NodeId } from '../model/ids.ts';
import type { ObservedStamp, Observed } from '../model/observed.ts';
import type { TraceEventName, TraceEvents } from '../model/trace.ts';
import type { Caveat, InvariantResult } from './invariant.ts';

export interface ObservedInvariant<Name extends TraceEventName = TraceEventName> {
  /** The same as that of the demos' invariant with this claim, if there is one. */
  readonly name: string;
  readonly description: string;
  readonly needs: Needs<Name>;
  /** Present if it is expressed as a rule. A sweep then has that rule's steps. */
  readonly rule?: PlannedRule;
  /** Called once for each group of nodes. */
  begin(group: ObservedGroup): ObservedJudge<Name>;
}

export interface Needs<Name extends TraceEventName = TraceEventName> {
  /** The events that it reads, with the fields that it uses. An event without these is skipped. */
  readonly fields: { readonly [Event in Name]?: readonly (keyof TraceEvents[Event])[] };
  /** At least one event of each of these lists. */
  readonly events: readonly (readonly NoInfer<Name>[])[];
  /** What must happen for one case to be judged: `an index that two nodes apply`. */
  readonly situation: string;
  /** The order that it relies on: none, that within one stream, or also that between nodes. */
  readonly order: 'none' | 'stream' | 'nodes';
  /**
   * It draws conclusions from a missing or repeated event. So it reads only JSON lines, which a
   * node must print once for every occurrence, and all to one stream.
   */
  readonly complete?: true;
  /** It compares a node with its earlier starts, so it needs the node's disk to be intact. */
  readonly overRestarts?: true;
  /** The events that bind a node across a crash if the user has declared when they are logged. */
  readonly binding?: readonly NoInfer<Name>[];
  /** Correct designs may lack it, so it judges only systems that print `invariant-promised`. */
  readonly promised?: true;
  /** Its events come from different roles, such as a coordinator and its participants. */
  readonly acrossRoles?: true;
}

/** Gets the events of one group in the order of their arrival. It returns only violations. */
export interface ObservedJudge<Name extends TraceEventName = TraceEventName> {
  onEvent(event: Observed<Name>): InvariantResult | undefined;
  /** A wait for a rule's event, from `sinceNs` to `timeNs` without a fault, has timed out. */
  onOverdue?(wait: ObservedStamp): InvariantResult | undefined;
  /** For violations that a later event might have explained. */
  atEnd?(): InvariantResult | undefined;
  /** Called last, if there is no violation. Conflicts that a fault excuses are found without it. */
  caveat?(): Caveat | undefined;
}

/** What dsp itself knows about the nodes of a group. */
export interface ObservedGroup {
  /** The nodes of its role that have started so far. Not all of them need be members. */
  readonly nodes: ReadonlySet<NodeId>;
  /** It knows faults and flushes only if the nodes have a rule. */
  readonly conditions: NodeConditions;
  /** Records that one case was compared. An invariant without a case has had no data. */
  countCase(): void;
  /** The same for events of one stream of one process, between which it kept its memory. */
  streamOf(event: ObservedStamp): string;
  /** When the process that the event belongs to was started. */
  startedNs(event: ObservedStamp): number;
  /** When its node was next started; infinite if it has not been so far. */
  restartedNs(event: ObservedStamp): number;
  /** Whether the node of `later` still had all that it had stored when `earlier` happened. */
  nodeKeptData(earlier: ObservedStamp, later: ObservedStamp): boolean;
  /** The same for all nodes. If one has not, two majorities need not share what they decided. */
  allKeptData(earlier: ObservedStamp, later: ObservedStamp): boolean;
  /** Whether a write to disk may have failed between the events, so that a step was taken back. */
  writeMayHaveFailed(earlier: ObservedStamp, later: ObservedStamp): boolean;
}

/** Infers the names of the events from `needs.fields`. */
export const observedInvariant = <Name extends TraceEventName>(
  invariant: ObservedInvariant<Name>,
): ObservedInvariant => invariant;

/** The name and description of a demos' invariant, for its observed counterpart. */
export const claimOf = ({
  name,
  description,
}: Pick<ObservedInvariant, 'name' | 'description'>) => ({
  name,
  description,
});

/** The patterns that a user's system follows, by role. The key `''` stands for all others. */
export type DeclaredPatterns = Readonly<Record<string, readonly string[]>>;
