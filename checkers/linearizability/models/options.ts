/** The options that the built-in models accept. */
import type { Atom } from './values.ts';

/** Options of a named model. They are data, so that they can be sent to a worker. */
export interface ModelOptions {
  readonly initial?: Atom;
  /** For registers: a read of null matches any value, as in Knossos. */
  readonly nilMatchesAny?: boolean;
  /** For a decree: a read may return null although a value is chosen. */
  readonly staleReads?: boolean;
}
