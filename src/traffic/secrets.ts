/** Recognises the passwords and tokens in recorded requests. */
import { redactor } from '../core/redaction/current.ts';
import { isSecret, looksRandom } from '../core/redaction/values.ts';
import type { TrafficRequest } from './messages.ts';
import { isCredentialName } from './nouns.ts';
import { type RequestSlot, slotsOf } from './slots.ts';

export function isSecretSlot({ name, value, part }: RequestSlot): boolean {
  const { names } = redactor();
  // The name of a segment is the path before it, as in `/password/reset`.
  if (part === 'path')
    return looksRandom(value) && names.secrecyOf(name.split('/').at(-1)!) !== undefined;
  // `user[password]` is as secret as `password`.
  const secrecy = names.secrecyOf(name.replaceAll(/[[\]]+/g, '_'));
  const isCredential = part === 'cookie' || isCredentialName(name);
  return value !== '' && (isSecret(value, secrecy) || (isCredential && looksRandom(value)));
}

/**
 * Registers a request's secrets for redaction. They may reappear in a statement or a log, where no
 * name marks them. `except` has values to leave out.
 */
export function learnClientSecrets(request: TrafficRequest, except?: ReadonlySet<string>): void {
  for (const slot of slotsOf(request))
    if (!except?.has(slot.value) && isSecretSlot(slot)) redactor().addSecret(slot.value);
}
