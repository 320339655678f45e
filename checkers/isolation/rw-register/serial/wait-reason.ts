/** Why a transaction cannot be placed yet. */

export type Wait =
  /** By an assumption alone. */
  | { readonly on: number; readonly because: 'assumed' }
  /** `on` still has to read the version of `writer`. */
  | { readonly on: number; readonly because: 'unread'; readonly writer: number }
  | { readonly on: number; readonly because: 'fact' }
  /** It should have been placed earlier. */
  | 'never';
