/**
 * Events that a system declares a run should reach, such as a snapshot, and the marks that record
 * them. A run that never reaches a snapshot says nothing about the code that takes one.
 */

/** How dsp sees that an event has happened at a node. */
export type SystemEvent =
  /** The node logs a line that matches the pattern, or contains the string. */
  | { readonly log: RegExp | string }
  /** A new file in its data folder matches the glob, such as `snap/*.snap`. */
  | { readonly file: string };

/** The names of the events that steps of a sweep wait for. */
export const snapshotTaken = 'snapshot-taken';
export const snapshotInstalled = 'snapshot-installed';

/** The mark at the start of the load. Its value is `{ observed, unobserved }`, lists of names. */
export const eventsDeclared = 'events-declared';
/** The mark of an event. Its value is `{ event, node }`. */
export const eventReached = 'event-reached';
