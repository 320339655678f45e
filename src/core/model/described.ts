/**
 * The description of a user-defined system, workload, model or checker. `says` is a deprecated
 * alias.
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
