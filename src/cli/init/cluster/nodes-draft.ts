/**
 * The part of a cluster's configuration that says how its nodes start, whatever file showed that.
 */
import type { StockClientName } from '../../../core/model/stock-clients.ts';
import type { Product } from '../../../core/products/product.ts';
import type { InitRow } from '../row.ts';
import { commentText, quotedSource, type Literal } from '../typescript.ts';

/** A part of the configuration. */
export interface Draft {
  /** Fields of `defineSystem`, with their commas and without the first indentation. */
  readonly lines: readonly string[];
  /** The names that it needs from dsp-harness. */
  readonly imports: readonly string[];
  /** Code between the import and the definition. */
  readonly preamble?: readonly string[];
  /** What was found, and what the user must do. */
  readonly rows: readonly InitRow[];
  /** More files to write, by their relative paths. */
  readonly files?: ReadonlyMap<string, DraftFile>;
}

export interface DraftFile {
  readonly content: string | Uint8Array;
  readonly mode?: number;
}

export interface NodesDraft extends Draft {
  /** The file that describes the nodes. */
  readonly from: string;
  readonly usesDocker: boolean;
  /** Its lines cannot be separated from a secret, so the configuration must stay out of git. */
  readonly isPrivate?: boolean;
  /** Undefined for a server that dsp does not know. */
  readonly product: Product | undefined;
  /** The commands, variables and configuration files of the members, where these are known. */
  readonly settings?: string;
  /** The same for each member that serves clients. */
  readonly serverSettings?: readonly string[];
  /**
   * For each of them, the program or official image that would get an argument which dsp adds to
   * its command. Empty where a script would get it, or where that is not known.
   */
  readonly serverPrograms?: readonly string[];
  /** The members' images, or the name of the repository that builds them. */
  readonly images?: readonly string[];
  readonly stockClient: StockDraft | undefined;
}

export interface StockDraft {
  readonly name: StockClientName;
  readonly settings: ReadonlyMap<string, Literal>;
}

/** Marks a value that the files suggest but do not state. */
export const guess = (text: string): string => `// GUESS: ${commentText(text, 110)}.`;

/** An expression for a path of the project, which holds wherever dsp is started. */
export const projectPathCode = (path: string): string =>
  path === '.' ? 'import.meta.dirname' : `import.meta.dirname + ${quotedSource(`/${path}`)}`;
