/**
 * Writes `calls.json` and `statements.json`, excerpts of the wire log that users' scripts read. The
 * wire log has the exchanges (a request with its reply) that dsp observed on the network. An
 * exchange's `action` is the id of the client's action that caused it, if that is known.
 */
import { join } from 'node:path';
import { isServiceCall } from '../wire/protocols/registry.ts';
import { briefOf } from '../wire/brief.ts';
import type { Exchange } from '../core/model/exchange.ts';
import { runFiles } from './run-folder.ts';
import { writeRedactedJson } from './simulated-record.ts';

const exchangesMax = 5000;

/**
 * Writes the exchanges of the actions `ids` as calls, and those that are not HTTP as statements
 * too. A statement without an action is included if one of its parameters is such an id. `log` must
 * be redacted already.
 */
export function writeExcerpts(
  folder: string,
  log: readonly Exchange[],
  ids: readonly number[],
): void {
  const calls = log.filter((exchange) => isOfActions(exchange, ids));
  writeRedactedJson(join(folder, runFiles.calls), calls.slice(0, exchangesMax).map(callOf));
  const statements = log.flatMap((exchange) => {
    const { protocol = 'http', frames, ...rest } = exchange;
    const mentions = rest.action === undefined ? mentionedIn(exchange, ids) : undefined;
    const isWanted =
      !isServiceCall(protocol) && (isOfActions(exchange, ids) || mentions !== undefined);
    return isWanted ? [{ ...rest, mentions, place: frames?.[0] }] : [];
  });
  if (statements.length > 0)
    writeRedactedJson(join(folder, runFiles.statements), statements.slice(0, exchangesMax));
}

const isOfActions = ({ action }: Exchange, ids: readonly number[]): boolean =>
  action !== undefined && ids.includes(action);

const mentionedIn = ({ parameters }: Exchange, ids: readonly number[]): number | undefined =>
  ids.find((id) => parameters.includes(`${id}`) || parameters.includes(`'${id}'`));

/** Converts an exchange to a record of `calls.json`. */
function callOf(exchange: Exchange): object {
  const { action, from, to, protocol, text, frames, arrivedNs, heldNs = 0, endedNs } = exchange;
  const request = protocol === undefined ? text : briefOf(protocol, text);
  const times = { sentNs: arrivedNs - heldNs, arrivedNs, answeredNs: endedNs, endedNs };
  const end = exchange.isReplyLost ? 'reset' : endedNs === undefined ? 'open' : 'replied';
  return { action, from, to, request, place: frames?.[0], ...times, reply: exchange.result, end };
}
