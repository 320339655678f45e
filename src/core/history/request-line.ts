/**
 * A line of an entry's `requests`, with its only parser and printer. Histories store these lines
 * and checkers decide by them, so they are a format and must not be reworded.
 *
 *     POST /orders → 201
 *     again at once at api-2: POST /orders → reset
 *     again afterwards at api-2
 *
 * Every string parses, because a custom client may describe its requests in any way.
 */

export interface RequestLine {
  /** `POST /orders`. Empty for a duplicate of an operation that describes no requests. */
  readonly request: string;
  /** `201`, `200 with errors`, one of `noResponse`, or the message of another network error. */
  readonly reply?: string | undefined;
  /** Present if dsp has sent the operation a second time. */
  readonly duplicate?: Duplicate | undefined;
}

export interface Duplicate {
  readonly when: 'at once' | 'afterwards';
  readonly node: string;
}

/** The replies of requests that got no HTTP response. */
export const noResponse = { refused: 'refused', reset: 'reset', pending: 'no reply' } as const;

const arrow = ' → ';
const duplicateForm = /^again (at once|afterwards) at ([^\s:]+)(?:: (.*))?$/s;

export function printRequestLine({ request, reply, duplicate }: RequestLine): string {
  const exchange = reply === undefined ? request : request + arrow + reply;
  if (duplicate === undefined) return exchange;
  return `again ${duplicate.when} at ${duplicate.node}${exchange && `: ${exchange}`}`;
}

export function parseRequestLine(line: string): RequestLine {
  const [, when, node, rest = ''] = duplicateForm.exec(line) ?? [];
  const duplicate = node === undefined ? undefined : { when: when as Duplicate['when'], node };
  const exchange = duplicate === undefined ? line : rest;
  // A path may contain an arrow too.
  const end = exchange.lastIndexOf(arrow);
  if (end < 0) return { request: exchange, duplicate };
  return { request: exchange.slice(0, end), reply: exchange.slice(end + arrow.length), duplicate };
}

/** Empty if there is no line, or if it has no reply. */
export const replyIn = (line = ''): string => parseRequestLine(line).reply ?? '';

/** Whether the connection was reset, or the client gave up waiting. */
export const isReplyLost = (reply: string): boolean =>
  reply === noResponse.reset || reply === noResponse.pending;

/** Whether the line is no duplicate, and its request has one of these methods. */
export function hasMethod(line: string, ...methods: readonly string[]): boolean {
  const { request, duplicate } = parseRequestLine(line);
  return duplicate === undefined && methods.some((method) => request.startsWith(`${method} `));
}

export const isDuplicateLine = (line: string): boolean =>
  parseRequestLine(line).duplicate !== undefined;
