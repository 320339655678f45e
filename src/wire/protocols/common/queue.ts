/**
 * A linked queue for the requests that await replies. An array's `shift` is too slow for a long
 * pipeline.
 */
import { Unreadable } from './reader.ts';

/** With more pending requests than this, `push` throws and the connection is no longer read. */
const lengthMax = 250_000;

export class Queue<Item> {
  #first: Entry<Item> | undefined;
  #last: Entry<Item> | undefined;
  #length = 0;

  get first(): Item | undefined {
    return this.#first?.item;
  }

  get last(): Item | undefined {
    return this.#first && this.#last!.item;
  }

  push(item: Item): void {
    if (++this.#length > lengthMax) throw new Unreadable('requests without replies');
    const entry = { item, next: undefined };
    if (this.#first === undefined) this.#first = entry;
    else this.#last!.next = entry;
    this.#last = entry;
  }

  shift(): Item | undefined {
    const entry = this.#first;
    if (entry !== undefined) this.#length--;
    this.#first = entry?.next;
    return entry?.item;
  }
}

interface Entry<Item> {
  readonly item: Item;
  next: Entry<Item> | undefined;
}
