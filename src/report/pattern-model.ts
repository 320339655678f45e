/** The report's types for patterns. The conventions for strings in `model.ts` apply. */
import type { JudgedInvariant } from './text/pattern-results.ts';

export interface ReportPattern {
  readonly name: string;
  readonly invariants: readonly (JudgedInvariant & { readonly claim: string })[];
  /** The opening of its page in the manual; empty if that is not installed. */
  readonly page: readonly PageBlock[];
}

/** The text of a paragraph or an item still has Markdown's signs for code and emphasis. */
export interface PageBlock {
  readonly kind: 'paragraph' | 'item' | 'preformatted';
  readonly text: string;
}
