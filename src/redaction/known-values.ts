/**
 * Finds known secrets in a string. Each secret is stored in all its encodings, called forms. A run
 * may learn a new token with every action, so forms are indexed by a rolling hash of their first
 * characters, and a search takes the same time however many there are.
 */
import { binaryEncodingsOf, encodingsOf } from './encodings.ts';

/** The forms whose first characters have the same hash. */
interface Bucket {
  /** The distinct lengths of the forms, longest first. */
  lengths: number[];
  /** The first and the latest forms: only these are recognised when they are truncated. */
  readonly samples: string[];
}

const prefixLength = 6;
const samplesMax = 128;
/** Later secrets are tokens that the run has produced, whose binary forms would fill the memory. */
const binarySecretsMax = 5000;

/** Shifts by five bits for each character, so the seventh pushes the first out of the 30 bits. */
const roll = (hash: number, code: number): number => ((hash << 5) ^ code) & 0x3f_ff_ff_ff;

export class KnownValues {
  readonly #secretsByForm = new Map<string, string>();
  readonly #buckets = new Map<number, Bucket>();
  #secretCount = 0;

  add(secret: string): void {
    if (this.#secretsByForm.has(secret)) return;
    const binary = this.#secretCount++ < binarySecretsMax ? binaryEncodingsOf(secret) : [];
    for (const form of [...encodingsOf(secret), ...binary]) {
      if (this.#secretsByForm.has(form)) continue;
      this.#secretsByForm.set(form, secret);
      let hash = 0;
      for (let i = 0; i < prefixLength; i++) hash = roll(hash, form.charCodeAt(i));
      const bucket = this.#buckets.get(hash) ?? { lengths: [], samples: [] };
      this.#buckets.set(hash, bucket);
      if (!bucket.lengths.includes(form.length))
        bucket.lengths = [...bucket.lengths, form.length].toSorted((a, b) => b - a);
      if (bucket.samples.push(form) > samplesMax) bucket.samples.splice(samplesMax / 2, 1);
    }
  }

  /** Returns the secret of which `form` is an encoding. */
  secretOf(form: string): string | undefined {
    return this.#secretsByForm.get(form);
  }

  occursIn(text: string): boolean {
    return this.replaceIn(text, () => '').length < text.length;
  }

  /**
   * Replaces every known form in `text`. `hash` covers the `prefixLength` characters that end at
   * `i`, and `copied` is the offset up to which `text` is already in the result.
   */
  replaceIn(text: string, replace: (form: string) => string): string {
    if (this.#buckets.size === 0) return text;
    let result = '';
    let copied = 0;
    for (let i = 0, hash = 0; i < text.length; i++) {
      hash = roll(hash, text.charCodeAt(i));
      const start = i + 1 - prefixLength;
      const bucket = start < copied ? undefined : this.#buckets.get(hash);
      const found = bucket && this.#match(text.slice(start), bucket);
      if (found === undefined || text.startsWith('[secret-', start - 1)) continue;
      result += text.slice(copied, start) + replace(found.form);
      copied = start + found.length;
    }
    return result + text.slice(copied);
  }

  /**
   * Finds the longest form at the start of `rest`, and how many characters it covers. Messages are
   * shortened before they are stored, so a form may also end early, at an ellipsis. If several
   * forms fit such a start, the start itself is returned.
   */
  #match(rest: string, { lengths, samples }: Bucket): { form: string; length: number } | undefined {
    for (const length of lengths) {
      const form = rest.slice(0, length);
      if (this.#secretsByForm.has(form)) return { form, length: form.length };
    }
    const length = rest.slice(0, lengths[0]).indexOf('…');
    if (length < prefixLength) return undefined;
    const start = rest.slice(0, length);
    const forms = samples.filter((form) => form.startsWith(start));
    return forms.length === 0 ? undefined : { form: forms.length > 1 ? start : forms[0]!, length };
  }
}
