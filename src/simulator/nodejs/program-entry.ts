/** Where a Node.js program starts, and how its imports are resolved. */

export interface ProgramEntry {
  /** The program's first file. */
  readonly file: string;
  /** Modules that are evaluated before it. Their names are resolved from `cwd`. */
  readonly preloads?: readonly Preload[];
  readonly cwd?: string;
  /** More conditions for the `exports` of packages. */
  readonly conditions?: readonly string[];
  /** The folders of `NODE_PATH`. */
  readonly nodePath?: readonly string[];
  /** Whether `tsx`, `ts-node` or the like starts it. They resolve and import by their own rules. */
  readonly hasTypeScriptLoader?: boolean;
}

export interface Preload {
  readonly name: string;
  /** True for `--require`, and false for `--import`. */
  readonly isRequired: boolean;
}
