/** Writes `calls.json` and `statements.json`, excerpts of the wire log that users' scripts read. */
import { join } from 'node:path';
import { isServiceCall } from '../core/protocols/registry.ts';
import { briefOf } from '../core/wire/brief.ts';
import type { Exchange } from '../core/wire/exchange.ts';
import { runFiles } from './run-folder.ts';
import { writeRecord } from './simulated-record.ts';

const exchangesMax = 5000;

/** `log` is redacted. A statement without an action is included if a parameter is one of `ids`. */
export function writeExcerpts(
  folder: string,
  log: readonly Exchange[],
  ids: readonly number[],
): void {
  const isOfActions = ({ action }: Exchange): boolean =>
    action !== undefined && ids.includes(action);
  const calls = log.filter(isOfActions).slice(0, exchangesMax).map(callOf);
  writeRecord(join(folder, runFiles.calls), calls);
  const statements = log.flatMap((exchange) => {
    const { protocol = 'http', frames, ...rest } = exchange;
    const mentions = rest.action === undefined ? mentionedIn(exchange, ids) : undefined;
    const isWanted = !isServiceCall(protocol) && (isOfActions(exchange) || mentions !== undefined);
    return isWanted ? [{ ...rest, mentions, place: frames?.[0] }] : [];
  });
  if (statements.length > 0)
    writeRecord(join(folder, runFiles.statements), statements.slice(0, exchangesMax));
}

const mentionedIn = ({ parameters }: Exchange, ids: readonly number[]): number | undefined =>
  ids.find((id) => parameters.includes(`${id}`) || parameters.includes(`'${id}'`));

function callOf(exchange: Exchange): object {
  const { action, from, to, protocol, text, arrivedNs, heldNs = 0, endedNs } = exchange;
  const request = protocol === undefined ? text : briefOf(protocol, text);
  const times = { sentNs: arrivedNs - heldNs, arrivedNs, answeredNs: endedNs, endedNs };
  const end = exchange.isReplyLost ? 'reset' : endedNs === undefined ? 'open' : 'replied';
  const place = exchange.frames?.[0];
  const reply = exchange.result;
  return { action, from, to, request, place, ...times, reply, end };
}
