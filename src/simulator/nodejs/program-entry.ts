/** Where a Node.js program starts, and how its imports are resolved. */

export interface Entry {
  /** The program's first file. */
  readonly file: string;
  /** Modules that are evaluated before it, named as in `cwd`. */
  readonly preloads?: readonly string[];
  readonly cwd?: string;
  /** More conditions for the `exports` of packages. */
  readonly conditions?: readonly string[];
}
