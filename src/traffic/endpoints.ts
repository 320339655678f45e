/**
 * Names the endpoint of a request, such as `PUT /orders/*` or `mutation addItem`. The name has none
 * of the request's values, so it is the same in the next recording.
 */
import { unescape } from 'node:querystring';
import { fields } from '../core/data/fields.ts';
import { isGraphQlQuery } from '../core/data/rpc-bodies.ts';
import { forEachScalar, jsonOfBody } from './json-body.ts';
import { headerOf, type TrafficRequest } from './messages.ts';
import { OperationIndex } from './operations.ts';
import { RecentMap } from './recent-map.ts';
import { basicUserSlot, formatSuffix, type RequestSlot, slotsOf } from './slots.ts';

/** The fields whose values applications put into paths. */
const namingField =
  /(?:name|slug|login|key|identifier|handle|title|code|id|type|value|project|owner|environment)$/i;
const givingField = /(?:name|slug|login|identifier)\]?$/i;
/** The parameters with which a single script selects its handler. */
const selectingField = /^(?:controller|action|module|cmd|do|op|task|act|route|_action|_task)$/;
const plainWord = /^[A-Za-z_.][A-Za-z_.:-]{0,39}$/;
const domainName = /\w\.(?:com|org|net|io|test|example)\.?$/;
/** The words of a prefix such as `/api/v1`, which the name of a resource follows. */
const mountWord = /^(?:|api|rest|v\d+)$/;
/** Words with a digit that are no values. */
const versionWord = /^(?:v\d+(?:\.\d+)?(?:(?:alpha|beta)\d*)?|r0|oauth2|2fa|s3|i18n)$/i;

export function isReadRequest({ method, target, body }: TrafficRequest): boolean {
  // A link needs a token against forgery only if it changes something.
  if (/[?&]\w*(?:csrf|xsrf|nonce|sesskey)\w*=/i.test(target)) return false;
  if (/^(?:GET|HEAD|OPTIONS|PROPFIND|REPORT)$/.test(method)) return true;
  const json = jsonOfBody(body);
  return json !== undefined && [json].flat().every((each) => isGraphQlQuery(each));
}

/** What the service did in its database for one request. */
export interface DatabaseUse {
  /** Whether it searched for the value. */
  readonly isLookedUp: (value: string) => boolean;
  readonly rows: unknown;
}

function namesIn(data: unknown): string[] {
  const names: string[] = [];
  forEachScalar(data, (text, path) => {
    const key = path.findLast((each) => typeof each === 'string') ?? '';
    if (namingField.test(key) && plainWord.test(text)) names.push(text);
  });
  return names;
}

export class EndpointNames {
  readonly operations: OperationIndex;
  /** The names that clients have given to objects. */
  readonly #given = new RecentMap<true>(5000);
  /** The names that responses have shown. Many are words of the API too. */
  readonly #shown = new RecentMap<true>(5000);
  /** The beginnings of paths that a parameter has followed. */
  readonly #parameters = new RecentMap<true>(5000);

  /** `operations` are those of an OpenAPI file, such as `PUT /orders/{id}`. */
  constructor(operations: readonly string[] = []) {
    this.operations = new OperationIndex(operations);
  }

  nameOf(request: TrafficRequest, { isLookedUp, rows }: DatabaseUse): string {
    const stored = new Set(namesIn(rows));
    const slots = slotsOf(request).filter(({ part }) => part === 'field');
    const method = overriddenMethod(request, slots);
    const path = request.target.split('?')[0]!;
    const documented = this.operations.visit(method, path);
    const operation = graphQlOperation(request);
    if (operation !== undefined) return operation;

    const isValue = (word: string, before: readonly string[]): boolean => {
      const isVersion = versionWord.test(word) || (before.length === 1 && /^\d\.\d+$/.test(word));
      if (word === '' || isVersion) return false;
      if (!plainWord.test(word) || domainName.test(word)) return true;
      // Such a word may also be the name of the user, which each request looks up.
      if (before.length > 1 && before.every((each) => mountWord.test(each))) return false;
      // A name at the start, like that of a repository's owner, needs the database as evidence.
      if (this.#given.get(word) && before.length > 1) return true;
      const isData = this.#given.get(word) ?? this.#shown.get(word) ?? stored.has(word);
      const hadValue = before.length > 1 && this.#parameters.get(before.join('/'));
      return Boolean(isData || hadValue) && isLookedUp(word);
    };
    const segments: string[] = [];
    for (const segment of path.split('/')) {
      const stem = segment.replace(formatSuffix, '');
      const isParameter = isValue(unescape(stem), segments);
      if (isParameter) this.#parameters.set(segments.join('/'), true);
      segments.push(isParameter ? `*${segment.slice(stem.length)}` : segment);
    }
    return `${method} ${documented ?? segments.join('/')}${selectorsIn(request, slots)}`;
  }

  /** Call this before `nameOf`. `shown` is the JSON of the response. */
  learnShown(request: TrafficRequest, shown: unknown): void {
    const user = slotsOf(request).find(({ name }) => name === basicUserSlot)?.value;
    if (user !== undefined && plainWord.test(user)) this.#shown.set(user, true);
    for (const name of namesIn(shown)) this.#shown.set(name, true);
  }

  /** Call this after `nameOf`, with the rows that a request has inserted. */
  learnGiven(request: TrafficRequest, inserted: unknown): void {
    const stored = new Set(namesIn(inserted));
    for (const { name, value, part } of slotsOf(request))
      if (part === 'field' && givingField.test(name) && stored.has(value))
        this.#given.set(value, true);
  }
}

/** A form cannot send PATCH or DELETE, so frameworks read the method from a field. */
function overriddenMethod(request: TrafficRequest, slots: readonly RequestSlot[]): string {
  const override =
    slots.find(({ name }) => name === '_method')?.value ??
    headerOf(request, 'x-http-method-override');
  const isKnown = request.method === 'POST' && /^(?:put|patch|delete)$/i.test(override ?? '');
  return isKnown ? override!.toUpperCase() : request.method;
}

/** `mutation addItem`: by the operation's name, or else by its first field. */
function graphQlOperation({ body }: TrafficRequest): string | undefined {
  const { query, operationName, extensions } = fields([jsonOfBody(body)].flat()[0]);
  const given = typeof operationName === 'string' && /^\w+$/.test(operationName) && operationName;
  if (typeof query !== 'string')
    return given && 'persistedQuery' in fields(extensions) ? `operation ${given}` : undefined;
  const text = query.replaceAll(/"[^"\n]*"|#.*/g, '');
  const operations = Array.from(
    text.matchAll(/(?:^|\})\s*(query|mutation)\b\s*(\w*)[^{]*\{\s*(?:\w+\s*:\s*)?(\w+)/g),
    ([, kind, name, field]) => ({ kind, name, field }),
  );
  const chosen = operations.find(({ name }) => name === given) ?? operations[0];
  if (chosen !== undefined) return `${chosen.kind} ${chosen.name || chosen.field}`;
  const [, field] = /^\s*\{\s*(?:\w+\s*:\s*)?(\w+)/.exec(text) ?? [];
  return field && `query ${field}`;
}

/** The JSON-RPC method, or parameters such as `?action=save`, that select the handler. */
function selectorsIn(request: TrafficRequest, slots: readonly RequestSlot[]): string {
  const call = fields([jsonOfBody(request.body)].flat()[0]);
  const isRpc = ('jsonrpc' in call || 'params' in call) && typeof call['method'] === 'string';
  if (isRpc && /^[\w./-]{1,80}$/.test(String(call['method']))) return ` ${String(call['method'])}`;
  // In a JSON body, a field `action` is more often data.
  const inQuery = slotsOf({ ...request, headers: [], body: Buffer.alloc(0) });
  const selectors = (Object.keys(call).length > 0 ? inQuery : slots)
    .filter(({ name, value }) => selectingField.test(name) && /^[A-Za-z_/-]{1,60}$/.test(value))
    .map(({ name, value }) => `${name}=${value}`);
  return selectors.length === 0 ? '' : `?${[...new Set(selectors)].join('&')}`;
}

/** A variant of an endpoint has its effect in brackets, and an edit its field in braces. */
export const withoutVariants = (subject: string): string =>
  subject.replaceAll(/ \[[^\]]*\]| \{\w+\}/g, '');
