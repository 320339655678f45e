/** The phase after healing, and the result of judging it. */
import type { Entry } from '../../src/core/history/entry.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';

export interface RecoveryPhase {
  /** The mark that began it. */
  readonly begin: Entry;
  readonly threads: number;
  readonly within: string;
  readonly tried: readonly Entry[];
  /** The last node of each client without an `ok`, by thread; the mark may have any shape. */
  readonly failedAt: unknown;
}

export type Recovery =
  | { readonly kind: 'not-judged'; readonly summary: string }
  | { readonly kind: 'recovered'; readonly summary: string }
  /** Clients were answered, but nothing proves that the system works. */
  | { readonly kind: 'unproven'; readonly summary: string }
  | {
      readonly kind: 'not-recovered';
      readonly finding: Finding;
      /** The last failure of each client that did not recover. */
      readonly failures: readonly Entry[];
    };
