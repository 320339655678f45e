/**
 * Decides which segments of one path are parameters, from their spelling and from what the service
 * did with them.
 *
 * Two names for one endpoint cost time, but one name for two leaves a handler untested. It is not
 * enough that a word reaches the database: `POST /orders/7/cancel` may store an event `cancel`.
 */
import { unescape } from 'node:querystring';
import { LRUCache } from 'lru-cache';
import { fields } from '../../../core/data/fields.ts';
import { nounOf } from '../nouns.ts';
import { normalPathValue, isIdentifyingName, type ServiceUse, type UsedValue } from './evidence.ts';
import { KnownNames, plainNamesIn } from './known-names.ts';
import { fileEnding, mountWord, type PathSegment, spellingOf } from './segments.ts';

export interface JudgedSegment extends PathSegment {
  readonly isParameter: boolean;
  /** Where the service has used its word. */
  readonly uses: readonly UsedValue[];
}

export const pathTemplateOf = (segments: readonly JudgedSegment[]): string =>
  segments.map(({ isParameter, masked, text }) => (isParameter ? masked : text)).join('/');

/** The columns that exist to be put into URLs. */
const urlColumn = /(?:slug|handle|file_?name|sku)$/i;
const foldersMax = 32;

/** The last word of the API before a segment: `repos` in `/repos/ann/shop`. */
const collectionOf = (before: readonly JudgedSegment[]): string =>
  before.findLast(({ isParameter, word }) => !isParameter && !mountWord.test(word))?.word ?? '';

/** How many parameters have followed that word. */
const depthOf = (before: readonly JudgedSegment[]): number =>
  before.length - 1 - before.findLastIndex(({ isParameter }) => !isParameter);

function usesOf(word: string, { values }: ServiceUse): UsedValue[] {
  const wanted = normalPathValue(word);
  return values.filter(({ value }) => normalPathValue(value) === wanted);
}

export class PathParameters {
  readonly names = new KnownNames();
  /** The beginnings of paths that a parameter has followed. */
  readonly #prefixes = new LRUCache<string, true>({ max: 5000 });
  /** The beginnings of successful paths that end with a word of the API. */
  readonly #routes = new LRUCache<string, true>({ max: 5000 });

  /** A value with slashes becomes one segment. `sent` is the JSON of the request. */
  judge(segments: readonly PathSegment[], sent: unknown, use: ServiceUse): JudgedSegment[] {
    const judged: JudgedSegment[] = [];
    const stored = plainNamesIn(use.rows);
    for (let index = 0; index < segments.length; index += 1) {
      const segment = segments[index]!;
      const rest = segments.slice(index, index + foldersMax);
      if (depthOf(judged) <= 1 && isNamedBy(rest, use)) {
        this.names.learnMembers(collectionOf(judged), use.shown);
        this.#prefixes.set(pathTemplateOf(judged), true);
      }
      const uses = usesOf(segment.word, use);
      const span = this.#spanOfFilePath(rest, judged, use);
      const isParameter = span > 0 || this.#isValue(segment, uses, judged, { ...use, stored });
      const isGuess = use.status >= 400 && spellingOf(segment.word, index) === 'word';
      if (isParameter && !isGuess) this.#prefixes.set(pathTemplateOf(judged), true);
      judged.push({ ...segment, ...(span > 0 && { masked: '*' }), isParameter, uses });
      if (!isParameter && use.status < 400) this.#routes.set(pathTemplateOf(judged), true);
      index += Math.max(0, span - 1);
    }
    const collection = collectionOf(judged);
    const mayHaveMembers = collection.endsWith('s') || judged.some(({ mayBeVerb }) => mayBeVerb);
    if (use.status < 300 && mayHaveMembers) this.names.learnMembers(collection, [sent, use.shown]);
    return judged;
  }

  /** How many segments at the start of `rest` are the path of a file or a branch, if any. */
  #spanOfFilePath(
    rest: readonly PathSegment[],
    before: readonly JudgedSegment[],
    use: ServiceUse,
  ): number {
    if (collectionOf(before) === '') return 0;
    const isPath = (last: PathSegment, at: number): boolean => {
      if (last.text === '' || (at === 0 && !last.masked.startsWith('*.'))) return false;
      const path = unescape(
        rest
          .slice(0, at + 1)
          .map(({ text }) => text)
          .join('/'),
      );
      const hasEnding = /\.\w+$/.test(path);
      if (last.mayBeVerb && !hasEnding) return false;
      // A log, or a table of idempotency keys, may have the route below the router's prefix.
      const isOfFile = ({ value, column }: UsedValue): boolean =>
        isIdentifyingName(column) &&
        !/full_?name/i.test(column) &&
        (hasEnding || !value.startsWith('/'));
      return this.#isMember(path, before) || usesOf(path, use).some(isOfFile);
    };
    return rest.findLastIndex(isPath) + 1;
  }

  /** A repository called `actions` says nothing about the end of `/repos/ann/shop/actions`. */
  #isMember(name: string, before: readonly JudgedSegment[]): boolean {
    const depth = depthOf(before);
    const mayName = depth === 0 || (depth === 1 && this.#prefixes.get(pathTemplateOf(before)));
    return mayName === true && this.names.isMember(collectionOf(before), name);
  }

  #isValue(
    { text, word, mayBeVerb }: PathSegment,
    uses: readonly UsedValue[],
    before: readonly JudgedSegment[],
    use: ServiceUse & { readonly stored: ReadonlySet<string> },
  ): boolean {
    const { given, shown } = this.names;
    const spelling = spellingOf(word, before.length);
    const isMember = this.#isMember(word, before);
    const hadValue = before.length > 1 && this.#prefixes.get(pathTemplateOf(before)) === true;
    if (spelling === 'api' || (before.length === 1 && mountWord.test(word))) return false;
    if (spelling === 'term') return uses.length > 0 || isMember || (hadValue && !mayBeVerb);
    if (spelling === 'value') return isMember || !mayBeVerb || !isNumberedVerb(word, use);
    // Such a word may also be the name of the user, which each request looks up.
    if (before.length > 1 && before.every((each) => mountWord.test(each.text))) return false;
    // An object may be named after a word of the API, as in `/collections/records/records`.
    const isRoute = this.#routes.get(`${pathTemplateOf(before)}/${text}`) === true;
    const isUnused =
      uses.length === 0 || before.some((each) => each.isParameter && each.word === word);
    if (isRoute && isUnused && !isMember) return false;
    // A name at the start, like that of a repository's owner, needs the database as evidence.
    if (given.get(word) && before.length > 1) return true;
    if (!mayBeVerb && (isMember || fileEnding.test(word))) return true;

    const searches = uses.filter(({ isSearched }) => isSearched);
    const isNameOfRow = ({ column, tables }: UsedValue): boolean =>
      urlColumn.test(column) && !mayBeVerb && !tables.some((table) => isAboutAccess(table));
    const naming = depthOf(before) === 0 ? uses : searches;
    if (before.length > 1 && naming.some(isNameOfRow)) return true;
    const isData = given.get(word) ?? shown.get(word) ?? use.stored.has(word);
    // A refusal may come before any search.
    if (use.status >= 400 && (isMember || (hadValue && !mayBeVerb && !isRoute))) return true;
    // A rate limiter may update the row of `login`.
    const isExpected = isMember || (hadValue && !mayBeVerb);
    const isLookedUp = searches.some(({ isInWrite }) => !isInWrite || isExpected);
    return (isData || isMember || hadValue) && isLookedUp;
  }
}

/** These have rows that are named after the API's own words. */
const isAboutAccess = (table: string): boolean =>
  /^(?:role|permission|ability|feature|flag)$/.test(nounOf(table));

/** Whether the response is an object whose name is the rest of the path. */
function isNamedBy(rest: readonly PathSegment[], { shown, status }: ServiceUse): boolean {
  if (status >= 300 || rest.some(({ mayBeVerb }) => mayBeVerb)) return false;
  const name = normalPathValue(unescape(rest.map(({ text }) => text).join('/')));
  const hasName = (object: unknown): boolean =>
    Object.entries(fields(object)).some(
      ([field, value]) =>
        typeof value === 'string' && isIdentifyingName(field) && value.toLowerCase() === name,
    );
  return [shown, ...Object.values(fields(shown))].some(hasName);
}

/** `POST /checkout/step2` writes rows without using `step2`, unlike `POST /follow/user2`. */
const isNumberedVerb = (word: string, { rows, values }: ServiceUse): boolean =>
  /^[a-z][A-Za-z_]{2,}\d$/.test(word) &&
  rows.length > 0 &&
  !values.some(({ value }) => value.toLowerCase().includes(word.toLowerCase()));
