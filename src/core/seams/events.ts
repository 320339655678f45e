/**
 * How the events of a server reach its trace. A demo node writes its own trace; for any other, dsp
 * writes down what it observes in status replies and logs.
 */
import type { NodeId } from '../model/ids.ts';
import type { Seen, Traced, TraceEventName, TraceEvents } from '../model/trace.ts';

/** An event without its stamp: `{ event: 'leader-elected', generation: 3 }`. */
export type ObservedEvent = {
  [Name in TraceEventName]: { readonly event: Name } & TraceEvents[Name];
}[TraceEventName];

export interface EventRecorder {
  /**
   * Appends the event to the node's trace, with the current time. `sinceNs` is when the request was
   * sent. The event is dropped if the node follows no pattern, or was started again since then. In
   * a field that holds a node, a host name or a member's id becomes the node's name.
   */
  record(node: NodeId, event: ObservedEvent, seen: Pick<Seen, 'source' | 'sinceNs'>): void;
}

/** What a runtime reports about its nodes, so that their events can be attributed. */
export interface NodeObserver {
  /** All nodes know the node by this address. */
  onAddress(node: NodeId, ipAddress: string): void;
  /** Called before each launch, when the node's previous process has ended. */
  onLaunch(node: NodeId): void;
  onDiskEmptied(node: NodeId): void;
  /** A simulated node has logged a line. */
  onLine(node: NodeId, line: string): void;
  /** Sends the events to a simulation's output instead of files. Disposal ends the recording. */
  traceInto(trace: (event: Traced) => void): Disposable;
}

/** Translates the log of a well-known library or server into events. */
export interface LogMapping {
  /** Whose log it reads, for the manual and for messages. */
  readonly description: string;
  /** The patterns of a system that names this mapping and declares none. */
  readonly patterns: readonly string[];
  /** Matches a line that such a node logs during startup, so that dsp can suggest the mapping. */
  readonly signature: RegExp;
  /**
   * Called for each start of a node and each of its streams. The returned function gets every
   * complete line in order, and may keep state between lines.
   */
  begin(output: MappingOutput): (line: LoggedLine) => void;
}

export interface LoggedLine {
  /** Without its line end and colour codes. */
  readonly text: string;
  /**
   * The JSON object with which the line ends, if any. It is parsed on first use, so test `text`
   * first. Whole numbers beyond 2^53 are strings of their digits.
   */
  readonly json: Readonly<Record<string, unknown>> | undefined;
}

export interface MappingOutput {
  readonly node: NodeId;
  /**
   * Records an event of the current line. A number may be given as decimal or `0x` digits. A node
   * may be given by name, host name, `host:port`, or an id that some node passes to `identify`.
   * `group` names the shard, if the node is a member of several.
   */
  emit<Name extends TraceEventName>(
    event: Name,
    fields: { readonly [Field in keyof TraceEvents[Name]]: string | number },
    group?: string,
  ): void;
  /** Declares that logs call this node `id`; or another node, given as for `emit`. */
  identify(id: string, node?: string): void;
}
