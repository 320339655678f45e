/** The settings of a `dsp.config.ts` with which `dsp explore` tests recorded traffic. */

/** Where the requests of `dsp explore` come from. A string stands for `file`. */
export interface TrafficDefinition {
  /** A HAR file, relative to the configuration. `dsp record` writes it. */
  readonly file?: string;
  /**
   * Tests that send HTTP to `BASE_URL`. They take precedence over `file`. A string runs in `sh`.
   */
  readonly command?: string | readonly string[];
  /** The port of the recording proxy, for tests with a fixed address [a free one]. */
  readonly port?: number;
  /** The origin to take from a HAR file that has several [the one with most writes]. */
  readonly origin?: string;
  /** An OpenAPI file, whose operations without traffic are listed [one in the project]. */
  readonly openapi?: string;
}

/** How `dsp explore` compares the results of recorded traffic. */
export interface TrafficComparison {
  /** Tables and columns that are not compared: `['audit_log', 'users.login_count']`. */
  readonly ignore?: readonly string[];
  /** A query that returns no rows, or one true value, once the background work is done. */
  readonly settled?: string;
}
