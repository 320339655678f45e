/** Recognises the passwords and tokens in recorded traffic. */
import { redactor } from '../../redaction/current.ts';
import { isSecret, looksGenerated, looksRandom } from '../../redaction/values.ts';
import { jsonOfBody } from './json-body.ts';
import type { NoResponse, TrafficRequest, TrafficResponse } from './messages.ts';
import { isCredentialName } from './nouns.ts';
import { type RequestSlot, slotsOf } from './slots.ts';

/** Such as `x-functions-key`. The keys of retries, caches and routing are evidence, not secrets. */
const keyHeader = /^(?!.*(?:idempoten|dedup|request|cache|partition|routing|shard|public)).*-key$/;
/** Bounds the search for named secrets in a text, and in a response. */
const searchedBytesMax = 2 ** 18;

export function isSecretSlot({ name, value, part }: RequestSlot): boolean {
  const { names } = redactor();
  // The name of a segment is the path before it, as in `/password/reset`.
  if (part === 'path')
    return looksRandom(value) && names.secrecyOf(name.split('/').at(-1)!) !== undefined;
  // `user[password]` is as secret as `password`.
  const secrecy = names.secrecyOf(name.replaceAll(/[[\]]+/g, '_'));
  const isCredential =
    part === 'cookie' || isCredentialName(name) || (part === 'header' && keyHeader.test(name));
  return value !== '' && (isSecret(value, secrecy) || (isCredential && looksRandom(value)));
}

/**
 * Registers a request's secrets for redaction. They may reappear in a statement or a log, where no
 * name marks them.
 */
export function learnClientSecrets(request: TrafficRequest): void {
  for (const slot of slotsOf(request)) {
    if (isSecretSlot(slot)) redactor().addSecret(slot.value);
    // A value may be a document with secrets of its own.
    else if (slot.value.length <= searchedBytesMax) redactor().learn(slot.value);
  }
  const { body } = request;
  redactor().learn(jsonOfBody(body) ?? body.toString('utf8', 0, searchedBytesMax));
}

/** Also registers the tokens that the service issues, which tests may print and never send. */
export function learnTrafficSecrets(
  request: TrafficRequest,
  response: TrafficResponse | NoResponse,
): void {
  learnClientSecrets(request);
  if (typeof response === 'string') return;
  for (const [name, value] of response.headers) {
    if (name === 'set-cookie') learnCookie(value);
    else redactor().learn({ [name]: value });
  }
  if (response.body.length <= searchedBytesMax) redactor().learn(jsonOfBody(response.body));
}

function learnCookie(line: string): void {
  const [, name = '', value = ''] = /^\s*([^=;\s]+)=([^;]*)/.exec(line) ?? [];
  redactor().learn(value, looksGenerated(value) ? 'always' : redactor().names.secrecyOf(name));
}
