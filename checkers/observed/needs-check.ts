/** Compares the events of one group with the needs of an invariant, and says what is lacking. */
import type { Observed } from '../../src/core/model/observed.ts';
import type { Needs } from '../../src/core/seams/observed-invariant.ts';

export class NeedsCheck {
  readonly #needs: Needs;
  /** The names of the events that were admitted. */
  readonly #admitted = new Set<string>();
  /** By the name of an event that was skipped, what it lacked. */
  readonly #skipped = new Map<string, string>();
  /** By node and start, the stream of its JSON lines. */
  readonly #streams = new Map<string, string>();
  #hasSplitStreams = false;

  constructor(needs: Needs) {
    this.#needs = needs;
  }

  /** Whether the invariant may read the event. */
  admit(event: Observed): boolean {
    const lack = this.#lackOf(event);
    if (lack !== undefined) {
      this.#skipped.set(event.event, lack);
      return false;
    }
    this.#admitted.add(event.event);
    if (this.#needs.complete) {
      const { stream, start } = event.seen;
      const process = `${event.node} ${start}`;
      if ((this.#streams.get(process) ?? stream) !== stream) this.#hasSplitStreams = true;
      this.#streams.set(process, stream);
    }
    return true;
  }

  /** The needs that are not met, as phrases. */
  lacked(): string[] {
    const lacked = this.#needs.events
      .filter((names) => !names.some((name) => this.#admitted.has(name)))
      .map((names) => {
        const skipped = names.find((name) => this.#skipped.has(name));
        return skipped ? this.#skipped.get(skipped)! : `the event ${names.join(' or ')}`;
      });
    if (lacked.length > 0 || !this.#needs.complete) return lacked;
    // An event that comes only from another source is missing in the sequence of JSON lines.
    for (const [name, lack] of this.#skipped) if (!this.#admitted.has(name)) lacked.push(lack);
    if (this.#hasSplitStreams) lacked.push("all of a node's JSON lines on one stream");
    return lacked;
  }

  #lackOf(event: Observed): string | undefined {
    if (this.#needs.complete && event.seen.source !== 'json')
      return `${event.event} as a JSON line`;
    const fields: Partial<Record<string, readonly string[]>> = this.#needs.fields;
    const missing = fields[event.event]?.find((field) => !(field in event));
    return missing && `the field ${missing} of ${event.event}`;
  }
}
