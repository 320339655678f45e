/**
 * The names for which dsp assumes an intent. The list is short on purpose: `balance_log` and
 * `audit_log` may hold what the business depends on. docs/guides/intent.md has the same list.
 */
import type { EffectIntent, NamedEffect } from '../../src/core/model/intent.ts';
import { delimitedWords } from '../explore/names.ts';
import { holderOf } from './effect-names.ts';

export const assumedIntents: readonly EffectIntent[] = ['optional', 'at-least-once'];

const conventionalNames = [
  /^_logs?_$|_(request|access|api|http|error|debug)_?logs?_$|_login_?attempts?_$/,
  /_(analytics|telemetry)_?(events?_)?$|_page_?views?_$/,
  /_(rate_?limit(s|er)?|throttles?)_?((hit|counter|bucket)s?_)?$/,
];

/** Whether the effect's table or role is named like a log, analytics or a rate limit. */
export function isConventional(effect: NamedEffect): boolean {
  const words = delimitedWords(holderOf(effect));
  return conventionalNames.some((pattern) => pattern.test(words));
}
