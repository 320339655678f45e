/** `--known` and `--fail-on` as plain data, which can be sent to a worker. */
import type { KnownLine } from './known-file.ts';

export interface FailurePolicy {
  readonly known: readonly KnownLine[];
  /** The path of the `--known` file. */
  readonly path?: string | undefined;
  readonly failOn: readonly string[];
  /** Warnings about failures that the policy lets pass, perhaps unintentionally. */
  readonly warnings: readonly string[];
}
