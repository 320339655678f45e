/**
 * Reads tags, the comments that frameworks put before or after SQL: sqlcommenter's
 * `key='url%20encoded',…`, and the `key:value,…` of Rails and Marginalia. They show which action
 * and which code sent a statement.
 */
import { unescape } from 'node:querystring';

export interface Tags {
  readonly action?: number;
  /** Innermost first: file and line, controller or job, route. */
  readonly frames: readonly string[];
}

/** Marks a trace as that of an action: "dsp-action" in hexadecimal. */
const tracePrefix = '6473702d616374696f6e';
const ownTrace = new RegExp(`^00-${tracePrefix}([\\da-f]{12})-`);

/** A W3C Trace Context header. The id is in the trace id, which services pass on unchanged. */
export const traceparentFor = (id: number): string =>
  `00-${tracePrefix}${id.toString(16).padStart(12, '0')}-0000000000000001-01`;

export function actionOfTraceparent(traceparent: string): number | undefined {
  const digits = ownTrace.exec(traceparent)?.[1];
  return digits === undefined ? undefined : Number.parseInt(digits, 16);
}

/** Splits off the comments at both ends. They vary by request, so caches key on the middle part. */
export function splitTags(sql: string): [before: string, statement: string, after: string] {
  if (!sql.includes('/*')) return ['', sql, ''];
  // Skip the leading comments, then move `end` back over one trailing comment at a time.
  const start = /^(?:\s*\/\*(?:(?!\/\*).){0,4096}?\*\/)*/s.exec(sql)![0].length;
  let end = sql.length;
  while (/\*\/[\s;]*$/.test(sql.slice(Math.max(start, end - 16), end))) {
    const open = sql.lastIndexOf('/*', end - 4);
    if (open <= start || !/^[\s;]*$/.test(sql.slice(sql.indexOf('*/', open) + 2, end))) break;
    end = open;
  }
  return [sql.slice(0, start), sql.slice(start, end), sql.slice(end)];
}

/** One tag. The groups are its key, and its quoted or its bare value. */
const pair = /(?:\/\*|,)\s?([\w.-]+)[=:](?:'((?:[^'\\]|\\.)*)'|((?:(?!\*\/)[^,])*))/g;
const frameCharsMax = 200;

/** Finds the workload's action and the code locations in a statement's tags. */
export function tagsOf(sql: string): Tags {
  const [before, , after] = splitTags(sql);
  if (before === '' && after === '') return { frames: [] };
  const tags = new Map<string, string>();
  for (const [, key, quoted, bare] of (before + after).matchAll(pair))
    // Python doubles each %, and its drivers undo that only in statements with parameters.
    tags.set(key!, bare?.trim() ?? unescape(quoted!.replaceAll(/%(%)|\\(')/g, '$1$2')));
  const tag = (...keys: string[]): string | undefined =>
    keys.map((key) => tags.get(key)).find(Boolean);
  const controller = tag('namespaced_controller', 'controller_with_namespace', 'controller');
  const frames = [
    // Marginalia's `line` is a whole Ruby frame, like `source_location`: `a.rb:7:in 'pay'`.
    (tag('source_location') ?? joined(':', tag('file'), tag('line'))).replace(/:in .*/s, ''),
    joined('#', controller ?? tag('job', 'sidekiq_job'), tag('action')),
    // Go encodes the space of `POST /orders` as a plus.
    tag('route')?.replace(/^([A-Z]+)\+/, '$1 '),
  ].flatMap((frame) => (frame ? frame.slice(-frameCharsMax) : []));
  const action = actionOfTraceparent(tag('traceparent') ?? '');
  return action === undefined ? { frames } : { action, frames };
}

const joined = (separator: string, ...parts: (string | undefined)[]): string =>
  parts.filter(Boolean).join(separator);
