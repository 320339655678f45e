/** Remembers the names of objects that the traffic has shown, which later paths may contain. */
import { LRUCache } from 'lru-cache';
import { forEachScalar } from '../json-body.ts';
import type { TrafficRequest } from '../messages.ts';
import { nounOf } from '../nouns.ts';
import { basicUserSlot, slotsOf } from '../slots.ts';
import { normalPathValue, isIdentifyingName, type ServiceUse } from './evidence.ts';
import { plainWord } from './segments.ts';

/** The fields whose values applications put into paths. */
const namingField =
  /(?:name|slug|login|key|identifier|handle|title|code|id|type|value|project|owner|environment)$/i;
const givingField = /(?:name|slug|login|identifier)\]?$/i;
const envelopeField = /^(?:data|items|results?|records|values?|attributes|metadata|content)$/;
const namesMax = 5000;
const nameLengthMax = 250;

export function plainNamesIn(data: unknown): Set<string> {
  const names = new Set<string>();
  forEachScalar(data, (text, path) => {
    const key = path.findLast((each) => typeof each === 'string') ?? '';
    if (namingField.test(key) && plainWord.test(text)) names.add(text);
  });
  return names;
}

export class KnownNames {
  /** The names that clients have given to objects. */
  readonly given = new LRUCache<string, true>({ max: namesMax });
  /** The names that responses have shown. Many are words of the API too. */
  readonly shown = new LRUCache<string, true>({ max: namesMax });
  /** By a noun and a name, such as `article how-to-cook`. */
  readonly #members = new LRUCache<string, true>({ max: 4 * namesMax });

  /** Whether an object of this collection, such as `articles`, has the name. */
  isMember(collection: string, name: string): boolean {
    return this.#members.get(`${nounOf(collection)} ${normalPathValue(name)}`) === true;
  }

  learnUse(request: TrafficRequest, { shown, values }: ServiceUse): void {
    const user = slotsOf(request).find(({ name }) => name === basicUserSlot)?.value;
    if (user !== undefined && plainWord.test(user)) this.shown.set(user, true);
    for (const name of plainNamesIn(shown)) this.shown.set(name, true);
    for (const { value, tables, column } of values) {
      if (!isIdentifyingName(column)) continue;
      // `project_name` names a project, in whichever table.
      const owner = column.replace(/_?(?:name|slug|key|code|id)$/i, '');
      for (const each of [...tables, owner]) this.#addMember(nounOf(each), column, value);
    }
  }

  /** Learns the objects that a response of the collection is about, but not those inside them. */
  learnMembers(collection: string, shown: unknown): void {
    const noun = nounOf(collection);
    forEachScalar(shown, (text, path) => {
      const field = path.at(-1);
      if (typeof field !== 'string' || !isIdentifyingName(field)) return;
      const isOutermost = path
        .slice(0, -1)
        .every((key) => typeof key !== 'string' || envelopeField.test(key) || nounOf(key) === noun);
      if (isOutermost) this.#addMember(noun, field, text);
    });
  }

  learnGiven(request: TrafficRequest, inserted: unknown): void {
    const stored = plainNamesIn(inserted);
    for (const { name, value, part } of slotsOf(request))
      if (part === 'field' && givingField.test(name) && stored.has(value))
        this.given.set(value, true);
  }

  #addMember(noun: string, field: string, name: string): void {
    if (noun === '' || name.length > nameLengthMax) return;
    // The `full_name` `ann/shop` of a repository is two parameters, and no path of a file.
    const names = /full_?name/i.test(field) ? name.split('/') : [name];
    // A title is prose, which may be any word of the API.
    if (/title$/i.test(field) && !/^(?:page|wiki)$/.test(noun)) return;
    for (const each of names) this.#members.set(`${noun} ${normalPathValue(each)}`, true);
  }
}
