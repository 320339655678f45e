/** Gives each secret of a regression test a made-up value, and a variable that restores it. */
import { isUtf8 } from 'node:buffer';
import { memoize } from '../../core/data/memoize.ts';
import type { TrafficScript } from '../../core/model/traffic.ts';
import { redactor } from '../../redaction/current.ts';
import { looksGenerated } from '../../redaction/values.ts';
import type { TrafficRequest } from './messages.ts';
import { isSecretSlot } from './secrets.ts';
import { mapSlots, type RequestSlot, slotsOf } from './slots.ts';

/** It meets the usual rules for passwords, and is safe in a cookie. */
const substituteNumbered = (number: number): string => `Made-up!${number}.xQ7`;

export const substitutePattern = /Made-up!\d+\.xQ7/g;

/** A regression test's run sends substitutes as passwords, and so learns them as secrets. */
const isSubstitute = (secret: string): boolean => secret.replace(substitutePattern, '') === '';

export class SecretSubstitutes {
  readonly #bySecret = new Map<string, readonly [variable: string, substitute: string]>();

  get byVariable(): TrafficScript['secrets'] {
    return Object.fromEntries(this.#bySecret.values());
  }

  /** The slot's value, or its substitute if all of it is a secret. */
  inSlot(slot: RequestSlot): string {
    const { name, value } = slot;
    return this.#bySecret.has(value) || isSecretSlot(slot) ? this.#substitute(value, name) : value;
  }

  /** Replaces known secrets wherever they are, and keeps the query or document around them. */
  inRequest(request: TrafficRequest): TrafficRequest {
    // The password `password1` may also be the name of a field, which the service needs.
    const isFieldName = memoize(
      (form: string) =>
        !looksGenerated(form) &&
        slotsOf(request).some(({ name, part }) => part === 'field' && name.includes(form)),
    );
    return mapContents(request, (text, name) =>
      redactor().replaceKnown(text, (form, secret) =>
        isSubstitute(secret) || isFieldName(form) ? form : this.#substitute(form, name),
      ),
    );
  }

  #substitute(secret: string, name: string): string {
    if (!this.#bySecret.has(secret)) {
      const number = this.#bySecret.size + 1;
      const label = (/[a-z][\w-]*(?=\W*$)/i.exec(name)?.[0] ?? 'value').replaceAll('-', '_');
      const variable = `DSP_SECRET_${label.toUpperCase()}_${number}`;
      this.#bySecret.set(secret, [variable, substituteNumbered(number)]);
    }
    return this.#bySecret.get(secret)![1];
  }
}

/**
 * Changes the decoded value of each slot, and then the request's raw text, which has what no slot
 * covers: keys, uploaded files and bodies of other formats.
 */
export function mapContents(
  request: TrafficRequest,
  change: (text: string, name: string) => string,
): TrafficRequest {
  // A segment is named by the path before it, which may have a secret itself.
  const { method, target, headers, body } = mapSlots(request, ({ value, name, part }) =>
    change(value, part === 'path' ? part : name),
  );
  const encoding = isUtf8(body) ? 'utf8' : 'latin1';
  return {
    method,
    target: change(target, 'path'),
    headers: headers.map(([name, value]) => [name, change(value, name)]),
    body: Buffer.from(change(body.toString(encoding), 'body'), encoding),
  };
}

/** Hides weak secrets by their names. Substitutes, and the names of followed values, must stay. */
export const redactAroundSubstitutes = (text: string): string =>
  text
    .split(new RegExp(String.raw`(${substitutePattern.source}|value\d+x[\da-f]{8})`))
    .map((part, index) => (index % 2 === 0 ? redactor().text(part) : part))
    .join('');
