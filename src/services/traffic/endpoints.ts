/**
 * Names the endpoint of a request, such as `PUT /orders/*` or `mutation addItem`. The name has none
 * of the request's values, so it is the same in the next recording.
 */
import { hash } from 'node:crypto';
import { fields } from '../../core/data/fields.ts';
import { subjectParts } from '../../core/model/subject-name.ts';
import { isGraphQlQuery } from './rpc-bodies.ts';
import { jsonOfBody } from './json-body.ts';
import { headerOf, type TrafficRequest } from './messages.ts';
import { OperationIndex } from './operations.ts';
import type { ServiceUse } from './paths/evidence.ts';
import { PathParameters, pathTemplateOf } from './paths/parameters.ts';
import { pathSegmentsOf } from './paths/segments.ts';
import { SiblingPaths } from './paths/siblings.ts';
import { type RequestSlot, slotsOf } from './slots.ts';

/** The parameters with which a single script selects its handler. */
const selectingField = /^(?:controller|action|module|cmd|do|op|task|act|route|_action|_task)$/;

export function isReadRequest({ method, target, body }: TrafficRequest): boolean {
  // A link needs a token against forgery only if it changes something.
  if (/[?&]\w*(?:csrf|xsrf|nonce|sesskey)\w*=/i.test(target)) return false;
  if (/^(?:GET|HEAD|OPTIONS|PROPFIND|REPORT)$/.test(method)) return true;
  const json = jsonOfBody(body);
  return json !== undefined && [json].flat().every((each) => isGraphQlQuery(each));
}

export interface NamingOptions {
  /** Those of an OpenAPI file, such as `PUT /orders/{id}`. */
  readonly operations?: readonly string[];
  /** The subjects of `--only`. One that spells out a value keeps it in its name. */
  readonly only?: readonly string[] | undefined;
  /** Called when a later request shows that an earlier name has a value in it. */
  readonly onRename?: (from: string, to: string) => void;
}

export class EndpointNames {
  readonly operations: OperationIndex;
  readonly #selected: OperationIndex;
  readonly #onRename: NamingOptions['onRename'];
  readonly #parameters = new PathParameters();
  readonly #siblings = new SiblingPaths();
  readonly #renamed = new Map<string, string>();

  constructor({ operations = [], only = [], onRename }: NamingOptions = {}) {
    this.operations = new OperationIndex(operations);
    this.#selected = new OperationIndex(
      endpointsIn(only).map((name) => name.replaceAll('*', '{}')),
    );
    this.#onRename = onRename;
  }

  nameOf(request: TrafficRequest, use: ServiceUse): string {
    const slots = slotsOf(request).filter(({ part }) => part === 'field');
    const method = overriddenMethod(request, slots);
    const path = request.target.split('?')[0]!;
    const documented = this.operations.visit(method, path);
    this.#parameters.names.learnUse(request, use);
    const operation = graphQlOperation(request);
    if (operation !== undefined) return operation;

    const selectors = selectorsIn(request, slots);
    const nameWith = (template: string): string => `${method} ${template}${selectors}`;
    const segments = this.#parameters.judge(
      pathSegmentsOf(method, path),
      jsonOfBody(request.body),
      use,
    );
    const template = pathTemplateOf(segments);
    if (documented !== undefined) return nameWith(documented);
    const selected = this.#selected.visit(method, path);
    if (
      selected !== undefined &&
      (selected === template || wordCountOf(selected) > wordCountOf(template))
    )
      return nameWith(selected);
    // Different handlers refuse a request in the same way.
    if (use.status >= 400) return this.currentName(nameWith(template));

    const behaviour = behaviourOf(nameWith(''), slots, use);
    const match = this.#siblings.add(segments, behaviour, use.rows.length > 0);
    const name = this.currentName(nameWith(match.path));
    for (const former of match.replaced.map(nameWith)) {
      if (former === name || this.#renamed.has(former)) continue;
      this.#renamed.set(former, name);
      this.#onRename?.(former, name);
    }
    return name;
  }

  /** What has become of a name that `nameOf` returned earlier. */
  currentName(name: string): string {
    const renamed = this.#renamed.get(name);
    return renamed === undefined ? name : this.currentName(renamed);
  }

  /** By each endpoint that was inferred from similar paths, the first of those. */
  get merged(): Map<string, string[]> {
    return Map.groupBy(this.#renamed.keys(), (name) => this.currentName(name));
  }

  /** Call this after `nameOf`, with the rows that a request has inserted. */
  learnGiven(request: TrafficRequest, inserted: unknown): void {
    this.#parameters.names.learnGiven(request, inserted);
  }
}

const wordCountOf = (template: string): number =>
  template.split('/').filter((segment) => !segment.includes('*')).length;

function behaviourOf(method: string, slots: readonly RequestSlot[], use: ServiceUse): string {
  // The name of an outermost `id` begins with the request's path.
  const sent = new Set(slots.map(({ name }) => name).filter((name) => !name.startsWith('/')));
  const shown = Object.keys(fields([use.shown].flat()[0]));
  return hash('sha1', JSON.stringify([method, use.behaviour, [...sent].toSorted(), shown]));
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

/** The endpoints that the subjects of `--only` mention. */
export const endpointsIn = (subjects: readonly string[]): string[] =>
  subjects.flatMap((subject) => subjectParts(withoutVariants(subject)));
