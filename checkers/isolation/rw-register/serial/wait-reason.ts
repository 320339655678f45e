/** Why a transaction cannot be appended to the serial order yet: it waits `on` another one. */

export type Wait =
  /** Only an assumption (`assumptions.ts`) says that `on` comes first. */
  | { readonly on: number; readonly because: 'assumed' }
  /** `on` still has to read the version of `writer`. */
  | { readonly on: number; readonly because: 'unread'; readonly writer: number }
  /** The history proves that `on` comes first. */
  | { readonly on: number; readonly because: 'fact' }
  /** The transaction can no longer be placed, because a version that it read was overwritten. */
  | 'never';
