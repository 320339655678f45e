/**
 * Durable files in the node's own folder, without subfolders, with explicit sync.
 *
 * A power failure may lose everything that is not synced: written bytes until `syncFile`, created,
 * renamed and removed files until `syncFolder`. Operations on one file take effect in the order of
 * the calls. A rejected call means that the disk fails and its content is unknown, so the node must
 * exit.
 */
export interface Files {
  /** The whole file; undefined if it does not exist. */
  read(name: string): Promise<Uint8Array | undefined>;
  /** Appends to the file; creates it if it does not exist. */
  append(name: string, bytes: Uint8Array): Promise<void>;
  /** Cuts the file to its first `length` bytes. */
  truncate(name: string, length: number): Promise<void>;
  /** Renames the file atomically, replacing any file that has the new name. */
  rename(from: string, to: string): Promise<void>;
  /** Removes the file if it exists. */
  remove(name: string): Promise<void>;
  /** The names of all files, sorted. */
  list(): Promise<readonly string[]>;
  /** After this resolves, the file's content survives a power failure. */
  syncFile(name: string): Promise<void>;
  /** After this resolves, the names of all files survive a power failure. */
  syncFolder(): Promise<void>;
}

/** Replaces a small file atomically: after any crash it has its old content or its new one. */
export async function replaceFile(files: Files, name: string, bytes: Uint8Array): Promise<void> {
  const temporary = `${name}.new`;
  await files.remove(temporary);
  await files.append(temporary, bytes);
  await files.syncFile(temporary);
  await files.rename(temporary, name);
  await files.syncFolder();
}
