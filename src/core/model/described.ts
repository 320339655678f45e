/**
 * The description of what users define: their systems, workloads, models and checkers. It may also
 * stand under `says`, its name in the first releases.
 */
export interface Described {
  /** One sentence, for `dsp list`. */
  readonly description?: string;
  /** @deprecated Use `description`. */
  readonly says?: string;
}

export const descriptionOf = ({ description, says }: Described): string | undefined =>
  description ?? says;

/** Repeats the description as `says`, for programs that read JSON by that name. */
export const withSays = <T extends { readonly description: string }>(
  described: T,
): T & { readonly says: string } => ({ ...described, says: described.description });
