/**
 * Saved states of the databases, which can be restored in any order. Recorded traffic is sent once,
 * and each request is later explored from the rows that it met then.
 *
 * Only the changes between two bookmarks are kept. Going to one undoes or redoes those on the way.
 */
import assert from 'node:assert';
import type { DataSegment } from '../../../wire/protocols/common/ledger.ts';
import type { State } from '../seams.ts';

/** Later ones are greater. */
export type Bookmark = number;

interface Saved {
  readonly bookmark: Bookmark;
  /** The changes since the previous one. */
  readonly since: DataSegment;
}

export class Bookmarks {
  readonly #state: Pick<State, 'cut' | 'reset'>;
  #saved: Saved[] = [];
  /** The bookmark whose data the state's oldest checkpoint has. */
  #current = 0;
  #last = 0;

  constructor(state: Pick<State, 'cut' | 'reset'>) {
    this.#state = state;
  }

  /** Saves the present data. It drops the state's checkpoints, and so does `goTo`. */
  async add(): Promise<Bookmark> {
    assert(this.#current === this.#last, 'a bookmark can only be added after the last one');
    this.#saved.push({ bookmark: this.#last + 1, since: await this.#state.cut() });
    this.#current = ++this.#last;
    return this.#current;
  }

  /** Restores the data of a bookmark, and makes that the state's checkpoint. */
  async goTo(target: Bookmark): Promise<void> {
    (await this.#state.cut()).undo();
    const between = (from: Bookmark, to: Bookmark): Saved[] =>
      this.#saved.filter(({ bookmark }) => bookmark > from && bookmark <= to);
    for (const { since } of between(target, this.#current).toReversed()) since.undo();
    for (const { since } of between(this.#current, target)) since.redo();
    this.#current = target;
    await this.#state.reset();
  }

  /**
   * Forgets the other bookmarks, apart from the last. Changes that cancel out then need no memory.
   */
  keepOnly(wanted: ReadonlySet<Bookmark>): void {
    const kept: Saved[] = [];
    let unwanted: DataSegment | undefined;
    for (const { bookmark, since } of this.#saved) {
      unwanted?.extend(since);
      unwanted ??= since;
      if (!wanted.has(bookmark) && bookmark !== this.#last) continue;
      kept.push({ bookmark, since: unwanted });
      unwanted = undefined;
    }
    this.#saved = kept;
  }
}
