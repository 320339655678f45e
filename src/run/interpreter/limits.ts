/**
 * The interpreter's limits. Each has a defined outcome, so that no client or nemesis can hang a
 * run.
 */

export interface InterpreterLimits {
  /**
   * A nemesis's operation that takes longer is `info` (`timeout`). The limit is generous because
   * restarting nodes is slow.
   */
  readonly nemesisTimeoutMs: number;
  /**
   * After an interruption, open operations may still complete within this time; then they are
   * `info` (`interrupted`).
   */
  readonly interruptGraceMs: number;
  /**
   * Calls that timed out and still have not returned. Exceeding this ends the run with a harness
   * error.
   */
  readonly abandonedCallsMax: number;
  /**
   * A thread that loses one client after another, or whose calls fail immediately, pauses: this
   * long at first, then twice as long …
   */
  readonly backOffMsFirst: number;
  /**
   * … up to this long, until an operation succeeds. This avoids a busy loop when a node refuses
   * connections.
   */
  readonly backOffMsMax: number;
  /**
   * After this many operations in a row the event loop gets a turn. Otherwise calls that complete
   * without I/O would starve timers.
   */
  readonly operationsPerTurnMax: number;
  /**
   * Consecutive turns of this kind at one time of the clock. Exceeding this ends the run with a
   * harness error, because virtual time would never advance.
   */
  readonly turnsPerMomentMax: number;
}

export const defaultLimits: InterpreterLimits = {
  nemesisTimeoutMs: 60_000,
  interruptGraceMs: 1_000,
  abandonedCallsMax: 1_000,
  backOffMsFirst: 5,
  backOffMsMax: 200,
  operationsPerTurnMax: 256,
  turnsPerMomentMax: 1_000,
};
