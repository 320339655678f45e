/**
 * Tracks which bytes of one file survive a power failure, and in which bytes a fault may flip
 * bits. It does not store the file's content.
 */
import type { Random } from '../../../core/random.ts';
import { SettledLength } from './settled-length.ts';

/** A file after a power failure: its first `length` bytes, and then `restored`. */
export interface Remainder {
  readonly length: number;
  readonly restored: Uint8Array;
}

/** Must be notified of every change to the file except appends. */
export class Durability {
  /** The length of the prefix that survives a power failure. Later bytes may or may not. */
  #syncedLength = 0;
  /** Synced bytes that were truncated. Until the next sync, a power failure may restore them. */
  #truncated: { readonly from: number; readonly bytes: Uint8Array } | undefined;
  readonly #settled = new SettledLength();

  get syncedLength(): number {
    return this.#syncedLength;
  }

  /** The synced bytes that no truncation has affected since. */
  get intactLength(): number {
    return this.#truncated?.from ?? this.#syncedLength;
  }

  /**
   * The length of the prefix in which bits may be flipped: the bytes whose damage no program can
   * mistake for an unfinished write.
   */
  get settledLength(): number {
    return this.#settled.length;
  }

  /**
   * Records a truncation to `length`. `cut` holds the removed bytes, of which the synced ones are
   * saved in front of those from earlier truncations.
   */
  truncate(length: number, cut: Uint8Array): void {
    const intact = this.intactLength;
    if (length < intact) {
      const earlier = this.#truncated?.bytes ?? new Uint8Array();
      const bytes = Buffer.concat([cut.subarray(0, intact - length), earlier]);
      this.#truncated = { from: length, bytes };
    }
    this.#settled.truncate(length);
  }

  sync(length: number): void {
    this.#syncedLength = length;
    this.#truncated = undefined;
    this.#settled.sync(length);
  }

  /** Handles a renaming of the file. If all of it is synced, it is known to be complete. */
  rename(length: number): void {
    if (this.#truncated === undefined && this.#syncedLength === length)
      this.#settled.complete(length);
  }

  /**
   * Either undoes an unsynced truncation, or keeps a random prefix of the unsynced bytes, which
   * begin at offset `kept`.
   */
  losePower(length: number, random: Random, kept: number = this.#syncedLength): Remainder {
    if (this.#truncated !== undefined && random.chance(0.5))
      return { length: this.#truncated.from, restored: this.#truncated.bytes };
    return {
      length: random.integer(Math.min(length, kept), length),
      restored: new Uint8Array(),
    };
  }
}
