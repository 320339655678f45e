/**
 * Redacts a request together with its parameters and its result, because only the request shows
 * what those mean. It runs on the readers' output, since the relay's process does not know the
 * secrets. Each protocol supplies the rules for its own requests.
 */
import type { Writable } from '../core/data/writable.ts';
import { type Redactable, type Redacted, redactText } from './protocols/common/redaction.ts';
import { protocolNamed } from './protocols/registry.ts';
import { unquoted } from '../sql/tokens.ts';
import { redactor } from '../redaction/current.ts';

export const redactExchange = <T extends Redactable>(exchange: T): T =>
  redactor().onWire(() => {
    // HTTP's rules treat a request as free text, which suits a call without a protocol.
    const { protocol = 'http', result, isError, frames, waitedFor } = exchange;
    const { text, parameters, redactResult, hidden } = protocolNamed(protocol).redact(exchange);
    const shown: Writable<Redactable> = { ...exchange };
    shown.text = text;
    shown.parameters = parameters;
    if (result) shown.result = isError ? redactError(result, hidden) : redactResult(result);
    if (frames) shown.frames = frames.map(redactText);
    if (waitedFor) shown.waitedFor = { ...waitedFor, until: redactText(waitedFor.until) };
    return shown as T;
  });

/** Also hides the request's secret literals wherever the message quotes one as a whole word. */
function redactError(message: string, hidden: Redacted['hidden']): string {
  let text = message;
  for (const [literal, shown] of hidden) {
    const value = unquoted(literal).replace(/…$/, '');
    if (literal === shown || value === '') continue;
    text = text.replaceAll(value, (_, index: number, whole: string) => {
      const neighbours = whole.charAt(index - 1) + whole.charAt(index + value.length);
      return /\w/.test(neighbours) ? value : unquoted(shown);
    });
  }
  // The whole text is one message, so its lines are marked as continuations, as in a server's log.
  return redactText(redactor().knownValues(text).replaceAll('\n', '\n\t')).replaceAll('\n\t', '\n');
}
