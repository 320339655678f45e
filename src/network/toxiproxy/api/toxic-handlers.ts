/**
 * The handlers of the embedded Toxiproxy's HTTP API for a proxy's toxics.
 *
 * They validate in the real server's order, which decides which of several errors is reported.
 */
import { ApiError, badRequestBody } from '../errors.ts';
import { encodeJson } from '../go/encode.ts';
import { directions, type Toxic } from '../proxy/toxic.ts';
import { toxicKindOf } from '../toxics/registry.ts';
import type { Attributes, ToxicKind } from '../toxics/toxic.ts';
import { jsonMembersOf, parseApiBody, readBodyFields } from './body.ts';
import { proxyOf } from './proxy-handlers.ts';
import { emptyReply, jsonReply } from './reply.ts';
import type { ApiCall, Handler } from './request.ts';
import { showToxic } from './show.ts';

export const listToxics: Handler = async (call) =>
  jsonReply(200, encodeJson(proxyOf(call).chain.all().map(showToxic)));

const toxicFields = { name: 'text', type: 'text', stream: 'text', toxicity: 'number' } as const;

/** Adds a toxic at the end of its stream, also on open connections. */
export const createToxic: Handler = async (call) => {
  const { chain } = proxyOf(call);
  const body = parseApiBody(call.body);
  const fields = readBodyFields(body, toxicFields);
  const settings = settingsIn(body);
  const { type = '', stream = 'downstream', toxicity = 1 } = fields;
  const direction = directions.find((each) => each === stream.toLowerCase());
  if (direction === undefined)
    throw new ApiError('stream was invalid, can be either upstream or downstream', 400);
  const name = fields.name || `${type}_${stream}`;
  const kind = toxicKindOf(type);
  if (kind === undefined) throw new ApiError('invalid toxic type', 400);
  if (chain.find(name) !== undefined) throw new ApiError('toxic already exists', 409);
  const attributes = withSettings(kind, defaults(kind), settings);
  const toxic = { name, type, kind, stream, direction, toxicity, attributes };
  chain.add(toxic);
  return jsonReply(200, encodeJson(showToxic(toxic)));
};

export const showOneToxic: Handler = async (call) =>
  jsonReply(200, encodeJson(showToxic(toxicOf(call))));

/** Only its attributes and its toxicity can be changed; a refused update changes nothing. */
export const updateToxic: Handler = async (call) => {
  const toxic = toxicOf(call);
  const body = parseApiBody(call.body);
  const { toxicity = toxic.toxicity } = readBodyFields(body, { toxicity: 'number' });
  const attributes = withSettings(toxic.kind, toxic.attributes, settingsIn(body));
  await proxyOf(call).chain.update(toxic, { attributes, toxicity });
  return jsonReply(200, encodeJson(showToxic(toxic)));
};

/** Also removes it from open connections. */
export const deleteToxic: Handler = async (call) => {
  await proxyOf(call).chain.remove(toxicOf(call));
  return emptyReply(204);
};

function toxicOf(call: ApiCall): Toxic {
  const toxic = proxyOf(call).chain.find(call.variables['toxic']!);
  if (toxic === undefined) throw new ApiError('toxic not found', 404);
  return toxic;
}

/** The `attributes` object of a request body; empty if it is absent. */
const settingsIn = (body: unknown) => jsonMembersOf(jsonMembersOf(body)['attributes'] ?? null);

/**
 * Returns `before` with the requested `settings` applied. Throws an ApiError if the result is
 * invalid.
 */
function withSettings(kind: ToxicKind, before: Attributes, settings: unknown): Attributes {
  const type = kind.hasFractions ? 'number' : 'whole number';
  const fields = Object.fromEntries(kind.fields.map((field) => [field, type] as const));
  const attributes = { ...before, ...(readBodyFields(settings, fields) as Attributes) };
  const problem = kind.problemOf?.(attributes);
  if (problem !== undefined) throw badRequestBody(problem);
  return attributes;
}

const defaults = ({ fields }: ToxicKind): Attributes =>
  Object.fromEntries(fields.map((field) => [field, 0]));
