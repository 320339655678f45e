/** One line of a node's output, as matchers and mappings see it. */
import { stripVTControlCharacters } from 'node:util';
import type { LoggedLine } from '../../core/seams/events.ts';

type JsonObject = Readonly<Record<string, unknown>>;

export class OutputLine implements LoggedLine {
  readonly text: string;
  #json: JsonObject | undefined;
  #isParsed = false;

  constructor(raw: string) {
    const plain = raw.includes('\u001b') ? stripVTControlCharacters(raw) : raw;
    this.text = plain.slice(
      plain.startsWith('\ufeff') ? 1 : 0,
      plain.endsWith('\r') ? -1 : undefined,
    );
  }

  get json(): JsonObject | undefined {
    if (!this.#isParsed) this.#json = trailingObjectOf(this.text);
    this.#isParsed = true;
    return this.#json;
  }
}

/** Bounds the work on a line with many braces. */
const attemptsMax = 4;

/** A logger may put a prefix before the object, which may have braces itself. */
function trailingObjectOf(text: string): JsonObject | undefined {
  if (!text.trimEnd().endsWith('}')) return undefined;
  const reviver = /\d{16}/.test(text) ? keepLargeNumbers : undefined;
  for (const { index } of text.matchAll(/\{\s*"/g).take(attemptsMax)) {
    try {
      return JSON.parse(text.slice(index), reviver) as JsonObject;
    } catch {
      // The object may begin at the next brace.
    }
  }
  return undefined;
}

/** Rounding would make two 64-bit ids or digests equal. */
const keepLargeNumbers = (_name: string, value: unknown, context?: { source: string }): unknown =>
  typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER ? context!.source : value;

/** The member with this name, or else the one that its dotted path leads to. */
export function jsonMember(json: JsonObject | undefined, name: string): unknown {
  return ownMember(json, name) ?? name.split('.').reduce<unknown>(ownMember, json);
}

const ownMember = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? Reflect.get(value, name)
    : undefined;

/** Undefined for anything but a string, a number or a boolean. */
export const primitiveText = (value: unknown): string | undefined =>
  ['string', 'number', 'bigint', 'boolean'].includes(typeof value) ? String(value) : undefined;
