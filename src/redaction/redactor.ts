/**
 * The one policy for secrets in what dsp writes (docs/reference/host.md). A secret is recognised by
 * its name, by its format, or by its value once that is known. Equal secrets get equal
 * placeholders, and different ones different placeholders.
 *
 * A secret is *certain* if the run was given it or has used it, or if the user has declared its
 * name. One that only its context suggests, such as `token=0x1a07` in a log, is a *guess*. Both are
 * hidden, but a guess yields to evidence: it stays readable if an event captures it, and does not
 * keep a node's file out of the results.
 */
import { unescape } from 'node:querystring';
import { hideDatabaseValues } from './database-messages.ts';
import { KnownValues } from './known-values.ts';
import { type Secrecy, SecretNames } from './names.ts';
import {
  hasCredential,
  type Hide,
  hideFormats,
  hideNamed,
  mayHaveFormat,
  namedValuesIn,
} from './patterns.ts';
import { hasPlaceholder, placeholder, placeholders } from '../core/text/secret-placeholder.ts';
import { hasDatabaseMessage } from './quoted-values.ts';
import { hideLiteral, hideQuotedSql } from './sql.ts';
import {
  isSearchable,
  isSecret,
  isShortWord,
  looksGenerated,
  looksRandom,
  partsOf,
  secretsInUrl,
} from './values.ts';

type Variables = Readonly<Record<string, string | undefined>>;

const depthMax = 200;
const wireSecretsMax = 20_000;
/**
 * Matches the line break that ends a log entry. A line that begins with a tab continues the entry,
 * as in PostgreSQL's log, unless it is a Java stack frame.
 */
const entryEnd = /\n(?!\t(?!at ))/;
const scheme = /^(?:bearer|basic) /i;

export class Redactor {
  readonly names = new SecretNames();
  readonly #known = new KnownValues();
  /** The number in each secret's placeholder. */
  readonly #numbers = new Map<string, number>();
  readonly #public = new Set<string>();
  readonly #knownOnWire = new KnownValues();
  /** Certain secrets that are too common to be searched for. */
  readonly #weak = new Set<string>();
  readonly #evidence = new Set<string>();
  #isOnWire = false;
  #lastNumber = 0;

  /**
   * Runs `redact` in the mode for wire traffic, the requests that dsp reads on the links between
   * nodes. Secrets learned in this mode are searched for only in other traffic and in logs, so the
   * history is redacted alike whether or not links are read. To bound memory, secrets beyond a
   * limit share the placeholder number 0.
   */
  onWire<T>(redact: () => T): T {
    this.#isOnWire = true;
    try {
      return redact();
    } finally {
      this.#isOnWire = false;
    }
  }

  get #isFull(): boolean {
    return this.#isOnWire && this.#numbers.size >= wireSecretsMax;
  }

  /**
   * Registers words that must stay readable, such as a role's name, even if a password equals one.
   */
  addPublic(words: Iterable<string>): void {
    for (const word of words) this.#public.add(word);
  }

  /** Hides the value wherever it occurs from this call on, unless it is too common for that. */
  addSecret(value: string): void {
    this.#add(value, false);
  }

  /** Keeps a value readable under any name, unless it is or becomes a certain secret. */
  addEvidence(value: string): void {
    this.#evidence.add(value);
  }

  get evidenceCount(): number {
    return this.#evidence.size;
  }

  /**
   * Adds the secrets among environment variables. In the `shell`, looking generated is not enough,
   * since it has many such values that are not secret, such as commits and host names.
   */
  addVariables(variables: Variables, source: 'shell' | 'project'): void {
    for (const [name, value] of Object.entries(variables)) {
      if (typeof value !== 'string' || name === 'PWD') continue;
      const isNamed =
        this.names.isSecretVariable(name) ||
        (this.names.secrecyOf(name) !== undefined && looksGenerated(value)) ||
        (/(?:^|_)key$/i.test(name) && looksRandom(value));
      if (isNamed || (source === 'project' && looksGenerated(value))) this.addSecret(value);
      for (const secret of secretsInUrl(value)) this.addSecret(secret);
      if (source === 'project') this.learn(value);
    }
  }

  /** Remembers the secrets in the run's inputs, which are not written, but may be quoted later. */
  learn(data: unknown, secrecy?: Secrecy): void {
    this.#scan(data, secrecy, this.#know);
  }

  /** The same for a client's request or response, where a `token` or `session` may be a lock's. */
  learnFromClient(data: unknown): void {
    this.#scan(data, undefined, (value, secrecy) =>
      secrecy === 'always' ? this.#know(value, secrecy) : this.#guess(value, secrecy),
    );
  }

  /** The same for what the system under test has written, where every name is only a hint. */
  guessFrom(data: unknown): void {
    this.#scan(data, undefined, this.#guess);
  }

  /** Continues the numbering after the placeholders that another process has put into `text`. */
  skipPlaceholdersIn(text: string): void {
    for (const [found] of text.matchAll(placeholders))
      this.#lastNumber = Math.max(this.#lastNumber, Number(found.replaceAll(/\D/g, '')));
  }

  /** Replaces a value with its placeholder if it is secret. A `Bearer` or `Basic` prefix stays. */
  readonly hide: Hide = (whole, secrecy) => {
    if (secrecy === undefined) return whole;
    const value = whole.replace(scheme, '');
    if (!isSecret(value, secrecy) || this.#isEvidence(value)) return whole;
    return whole.slice(0, -value.length) + this.#placeholderOf(this.#guess(value, secrecy));
  };

  /** Redacts free text: known secrets, and those that a name, a format or a message reveals. */
  text(text: string): string {
    if (isShortWord(text)) return text;
    // Known values go first: only they can be followed past a space or a quote.
    const known = this.knownValues(text);
    const redacted = this.#hideByContext(known, this.hide, this.#placeholderOf);
    return redacted === known ? known : this.knownValues(redacted);
  }

  /** Hides the values and statements that span lines of a log. Each line still needs `text`. */
  acrossLines(lines: string[]): string[] {
    const original = lines.join('\n');
    if (!original.includes('\n\t') && !hasDatabaseMessage(original)) return lines;
    const { names, hide } = this;
    const known = lines.map((line) => this.knownValues(line)).join('\n');
    return hideDatabaseValues(known, { names, hide, conceal: this.#placeholderOf })
      .split(entryEnd)
      .flatMap((entry) =>
        (entry.includes('\n') ? hideQuotedSql(entry, names, hide) : entry).split('\n'),
      );
  }

  /**
   * Hides only known secrets. This suits dsp's own messages, where `password: 'example'` is advice.
   */
  knownValues(text: string): string {
    const partlyHidden = this.#known.replaceIn(text, this.#placeholderOf, this.#isHidden);
    return this.#isOnWire
      ? this.#knownOnWire.replaceIn(partlyHidden, this.#placeholderOf, this.#isHidden)
      : partlyHidden;
  }

  /** Also hides the secrets that only the traffic between nodes has revealed. */
  allKnownValues(text: string): string {
    return this.#knownOnWire.replaceIn(this.knownValues(text), this.#placeholderOf, this.#isHidden);
  }

  /** Replaces known secrets with something other than their placeholders. */
  replaceKnown(text: string, replace: (form: string, secret: string) => string): string {
    return this.#known.replaceIn(
      text,
      (form) => replace(form, this.#known.secretOf(form) ?? form),
      this.#isHidden,
    );
  }

  /** Also true for a value under a declared name, and for a format that only credentials have. */
  hasCertainSecret(text: string): boolean {
    return (
      this.#known.hasCertainIn(text) ||
      this.#knownOnWire.hasCertainIn(text) ||
      hasCredential(text) ||
      this.#declaredIn(text).length > 0 ||
      this.#hasNamedWeakSecret(text)
    );
  }

  /** False if `text` has no known secret and none of a well-known format. Names are not checked. */
  mayHaveSecretValue(text: string): boolean {
    return (
      mayHaveFormat(text) ||
      this.#known.occursIn(text) ||
      (this.#isOnWire && this.#knownOnWire.occursIn(text))
    );
  }

  /** Redacts one database value, which may be in quotes. */
  literal(literal: string, secrecy: Secrecy): string {
    if (secrecy === undefined) return literal.length < 7 ? literal : this.text(literal);
    // A truncated secret keeps its number, but a known part must not leave the rest readable.
    const known = this.knownValues(literal);
    if (/^'?\[secret-\d+\]…?'?$/.test(known)) return known;
    return this.text(hideLiteral(literal, secrecy, this.hide));
  }

  /** A redacted copy of the user's JSON data. */
  data(data: unknown, secrecy?: Secrecy): unknown {
    if (typeof data === 'string') return this.text(this.hide(data, secrecy));
    if (typeof data === 'number' && secrecy === 'always') return this.hide(String(data), secrecy);
    if (typeof data !== 'object' || data === null) return data;
    if (Array.isArray(data)) return data.map((item) => this.data(item, secrecy));
    return Object.fromEntries(
      Object.entries(data).map(([name, value]) => [
        this.knownValues(name),
        this.data(value, this.#fieldSecrecy(secrecy, name)),
      ]),
    );
  }

  #add(value: string, isGuess: boolean): void {
    const secret = this.#known.secretOf(value);
    const isNews = secret === undefined || (!isGuess && this.#known.isGuess(secret));
    if (!isNews || hasPlaceholder(value) || this.#isFull) return;
    const known = this.#isOnWire ? this.#knownOnWire : this.#known;
    // The scheme is removed, so that x has the same placeholder alone and in `Bearer x`.
    for (const each of [value.replace(scheme, ''), ...partsOf(value)])
      if (isSearchable(each) && !this.#public.has(each)) known.add(each, isGuess);
      else if (!isGuess) this.#weak.add(each);
  }

  #isEvidence(value: string): boolean {
    return this.#evidence.has(value) && !this.#weak.has(value) && !this.hasCertainSecret(value);
  }

  readonly #isHidden = (secret: string): boolean => !this.#isEvidence(secret);

  /** The password `hunter` is recognised in `password=hunter`, but not as a word of the data. */
  #hasNamedWeakSecret(text: string): boolean {
    if (this.#weak.size === 0 || !this.names.mayOccurIn(text)) return false;
    return namedValuesIn(text, this.names).some((value) => value !== '' && this.#weak.has(value));
  }

  #declaredIn(text: string): string[] {
    const { declared } = this.names;
    return declared && this.names.mayOccurIn(text) ? namedValuesIn(text, declared) : [];
  }

  #scan(data: unknown, secrecy: Secrecy, remember: Hide, depth = 0): void {
    if (typeof data === 'string')
      this.#hideByContext(remember(data, secrecy), remember, (value) => value);
    else if (typeof data !== 'object' || data === null || depth > depthMax) return;
    else if (Array.isArray(data))
      for (const item of data) this.#scan(item, secrecy, remember, depth + 1);
    else
      for (const [name, value] of Object.entries(data))
        if (typeof value !== 'number')
          this.#scan(value, this.#fieldSecrecy(secrecy, name), remember, depth + 1);
  }

  /** The secrecy of a field of an object whose own secrecy is `outer`. */
  #fieldSecrecy(outer: Secrecy, name: string): Secrecy {
    return this.names.secrecyOf(name) ?? (outer === 'always' ? 'if-random' : undefined);
  }

  /** Hides the values that a database message, a format, quoted SQL or a name marks as secret. */
  #hideByContext(text: string, hide: Hide, conceal: (value: string) => string): string {
    const partlyHidden = hideFormats(
      hideDatabaseValues(text, { names: this.names, hide, conceal }),
      hide,
    );
    // Skip the slower searches if there is neither a secret name nor SQL's `IDENTIFIED BY`.
    if (!this.names.mayOccurIn(partlyHidden) && !/identified/i.test(partlyHidden))
      return partlyHidden;
    for (const value of this.#declaredIn(partlyHidden)) this.#know(value, 'always');
    return hideNamed(hideQuotedSql(partlyHidden, this.names, hide), this.names, hide);
  }

  readonly #know: Hide = (value, secrecy) => this.#remember(value, secrecy, false);

  readonly #guess: Hide = (value, secrecy) =>
    this.#isEvidence(value) ? value : this.#remember(value, secrecy, true);

  /**
   * Registers a secret for hiding everywhere, and returns it unchanged. It registers only
   * random-looking values, or `{"password":"is required"}` would hide those words.
   */
  #remember(value: string, secrecy: Secrecy, isGuess: boolean): string {
    if (secrecy === undefined) return value;
    if (looksRandom(value)) {
      if (value.includes('%')) this.#add(unescape(value), isGuess);
      this.#add(value, isGuess);
    } else if (secrecy === 'always' && !isGuess) this.#weak.add(value);
    return value;
  }

  readonly #placeholderOf = (form: string): string => {
    const secret = this.#known.secretOf(form) ?? form;
    if (!this.#numbers.has(secret) && !this.#isFull) this.#numbers.set(secret, ++this.#lastNumber);
    return placeholder(this.#numbers.get(secret) ?? 0);
  };
}
