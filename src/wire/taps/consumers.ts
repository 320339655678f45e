/** Recognises the requests with which a consumer asks for work. */
import { isSql, protocolOfRequest } from '../protocols/registry.ts';
import { accessOf } from '../access.ts';
import type { Exchange } from '../../core/model/exchange.ts';
import { splitTags } from '../../sql/tags.ts';

type Request = Pick<Exchange, 'protocol' | 'text'>;

export const isBlockingPop = ({ protocol, text }: Request): boolean =>
  protocolOfRequest(protocol, text).isBlockingPop?.(text) ?? false;

/** Whether a request takes a job from a queue. */
export const isClaim = ({ protocol, text }: Request): boolean =>
  protocolOfRequest(protocol, text).isClaim?.(text) ?? false;

/** Matches values. A queue's name is captured and kept, since queues may share one statement. */
const sqlValues = /(\b(?:name|queue\w*)["`]? ?= ?'[^'\d]*')|'[^']*'|\d+/gi;

/** Returns the request without its values, so that repetitions of it are equal. */
export function shapeOf({ protocol, text }: Request): string {
  if (isSql(protocol)) return splitTags(text)[1].replaceAll(sqlValues, '$1?');
  const { reads, writes } = accessOf(protocol, text);
  return `${text.split(' ', 1)[0]} ${writes[0] ?? reads[0]}`.replaceAll(/\d+/g, '?');
}

/** Returns the request with its values, except for dates and Unix times, which vary by poll. */
export const withoutTimes = ({ text, parameters }: Exchange): string =>
  [splitTags(text)[1], ...parameters].join().replaceAll(/\d{4}-\d\d-[\dT :.]+|\b\d{10}[\d.]*/g, '');

/** Applies a successful request to a connection's subscriptions, such as `LISTEN jobs`. */
export function updateSubscriptions(subscriptions: Set<string>, { text }: Request): void {
  if (!/LISTEN|SUBSCRIBE|^RESET|^DISCARD/i.test(text)) return;
  if (/^(RESET$|DISCARD ALL)/i.test(text)) subscriptions.clear();
  const commands = text.matchAll(/(?:^|;|\*\/)\s*([PS]?)(UN)?(LISTEN|SUBSCRIBE)\b([^;]*)/gi);
  for (const [, prefix, unsubscribes, name, channels] of commands) {
    const verb = `${prefix}${name}`.toUpperCase();
    // Unsubscribing without a channel, or from `*`, ends all subscriptions of that kind.
    const named = (channels!.match(/[^\s'"]+/g) ?? ['*']).map((channel) => `${verb} ${channel}`);
    if (unsubscribes === undefined) for (const each of named) subscriptions.add(each);
    else
      for (const each of subscriptions)
        if (named.includes(each) || (named[0] === `${verb} *` && each.startsWith(verb)))
          subscriptions.delete(each);
  }
}
