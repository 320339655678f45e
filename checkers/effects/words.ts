/** Describes effects in the sentences of findings, and names them as declarations do. */
import type { Location } from '../../src/core/model/effects.ts';
import type { NamedEffect } from '../../src/core/model/intent.ts';
import { callEffect } from '../intent/effect-names.ts';

export function effectAt({ kind, server, label }: Location): NamedEffect {
  if (kind === 'call') return callEffect(`${server} ${label}`);
  if (kind === 'mail') return { kind: 'role', name: server };
  if (kind === 'message') return { kind, name: `${server} ${label}` };
  return { kind: kind === 'row' ? 'table' : 'column', name: label };
}

function whereText({ kind, server, label }: Location): string {
  if (kind === 'call') return `of ${label} at ${server}`;
  if (kind === 'update') return `of ${label}`;
  if (kind === 'mail') return `at ${server}`;
  return kind === 'row' ? `in ${label}` : `in ${label} at ${server}`;
}

/** `a row in orders`, `no call of POST /charges at payments`, or `2 rows in notices`. */
export function effectPhrase(location: Location, count: number): string {
  const amount = ['no', location.kind === 'update' ? 'an' : 'a'][count] ?? String(count);
  return `${amount} ${location.kind}${count > 1 ? 's' : ''} ${whereText(location)}`;
}

const listedMax = 2;

/** `a and b`, or `a, b and 3 more`. */
export function briefList(items: readonly string[], shownMax = listedMax): string {
  const more = items.length - shownMax;
  const shown = more > 0 ? [...items.slice(0, shownMax), `${more} more`] : items;
  return shown.length < 2 ? shown.join() : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}
