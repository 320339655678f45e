/** Reads the journal of a node's disk: which data and which names of files are durable. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import type { DiskEvent } from '../../../../nodes/sdk/host/disk-journal.ts';
import { Durability } from './durability.ts';

/** Reads only what was added since the last call, because a long run syncs a million times. */
export class JournalReader {
  readonly #path: string;
  #readBytes = 0;
  #names: Readonly<Record<string, number>> = {};
  readonly #files = new Map<number, Durability>();

  constructor(path: string) {
    this.#path = path;
  }

  /** The number of each file by its durable name. */
  get names(): Readonly<Record<string, number>> {
    return this.#names;
  }

  durabilityOf(file: number): Durability {
    const durability = this.#files.get(file) ?? new Durability();
    this.#files.set(file, durability);
    return durability;
  }

  /**
   * Reads the lines added since the last call. An incomplete last line is ignored, because the node
   * had not acted on it yet.
   */
  update(): void {
    const file = openSync(this.#path, 'r');
    const bytes = Buffer.alloc(fstatSync(file).size - this.#readBytes);
    readSync(file, bytes, 0, bytes.length, this.#readBytes);
    closeSync(file);
    const end = bytes.lastIndexOf('\n') + 1;
    this.#readBytes += end;
    for (const line of bytes.toString('utf8', 0, end).split('\n').slice(0, -1))
      this.#apply(JSON.parse(line) as DiskEvent);
  }

  #apply(event: DiskEvent): void {
    switch (event.event) {
      case 'sync-folder':
        this.#names = event.files;
        return;
      case 'forget':
        return void this.#files.delete(event.file);
      case 'truncate':
        return this.durabilityOf(event.file).truncate(
          event.length,
          Buffer.from(event.cut, 'base64'),
        );
      case 'sync':
      case 'rename':
        return this.durabilityOf(event.file)[event.event](event.length);
    }
  }
}
