/** Names effects, and says which names in a declaration stand for them. */
import type { NamedEffect } from '../../src/core/model/intent.ts';

/** An id, dsp's `_` for one, or a parameter as routers write it. A version is none of these. */
const valueSegment = /^(?!v\d$).*\d|(?<![a-z])_(?![a-z])|^[:{<]|.{20}/i;

/** `route` is like `partner POST /orders/17/pay`, whose name is `partner POST /orders/_/pay`. */
export function callEffect(route: string): NamedEffect {
  const [head, ...segments] = route.split('/');
  const path = segments.map((each) => (each === '*' || valueSegment.test(each) ? '_' : each));
  return { kind: 'call', name: [head, ...path].join('/') };
}

/** `payments-2` becomes `payments`. */
export const roleOfNode = (node: string): string => node.replace(/-\d+$/, '');

/** The form in which names are compared: without case, quotes, or the values in a path. */
export const intentKeyOf = (name: string): string =>
  callEffect(name.trim().replaceAll(/\s+/g, ' '))
    .name.replaceAll(/["`]/g, '')
    .toLowerCase()
    .replace(/^public\./, '');

/** The table of a row or column without its schema, or the role of any other effect. */
export function holderOf({ kind, name }: NamedEffect): string {
  if (kind !== 'table' && kind !== 'column') return name.split(' ', 1)[0]!;
  return name.split('.').at(kind === 'table' ? -1 : -2) ?? name;
}

/**
 * The comparable names that cover an effect, the most specific first. A bare name never covers a
 * call, because a table `payments` often lies beside a role of that name.
 */
export function namesCovering(effect: NamedEffect): string[] {
  const name = intentKeyOf(effect.name);
  const holder = intentKeyOf(holderOf(effect));
  if (effect.kind === 'call') return [name, `${holder} *`];
  if (effect.kind !== 'column') return [name, holder];
  const dot = name.lastIndexOf('.');
  return [name, holder + name.slice(dot), name.slice(0, dot), holder];
}
