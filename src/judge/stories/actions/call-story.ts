/** What the simulator saw of an action's own calls: the one that went wrong, and its repetition. */
import { durationText } from '../../../core/text/duration.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import type { ActionCall } from '../../../core/model/simulated-record.ts';
import { isRead } from '../injected-story.ts';
import { isOn, overlaps, type Strike } from './strikes.ts';

export interface CallStory {
  readonly sentences: readonly string[];
  /** The calls that the sentences name. */
  readonly calls: readonly ActionCall[];
}

/** Undefined if every call that may have had an effect got a good reply. */
export function callStory(
  calls: readonly ActionCall[],
  strikes: readonly Strike[],
): CallStory | undefined {
  const failed = calls.filter((call) => hasFailed(call) && !isRead(call.request));
  const weight = (call: ActionCall): number =>
    8 * Number(call.arrivedNs !== undefined) +
    4 * Number(repetitionOf(call, calls) !== undefined) +
    2 * Number(isCommit(call)) +
    Number(call.from !== clientsHost);
  const [call] = failed.toSorted((a, b) => weight(b) - weight(a));
  if (call === undefined) return undefined;
  const sender = call.from === clientsHost ? 'The client' : call.from;
  const first = `${sender} sent ${call.request} to ${call.to}, and ${fateOf(call, strikes)}.`;
  const again = repetitionOf(call, calls);
  if (again === undefined) return { sentences: [first], calls: [call] };
  const later = calls.slice(calls.indexOf(call) + 1, calls.indexOf(again));
  const begin = isCommit(call) ? later.findLast(isBegin) : undefined;
  const { sentNs, place } = begin ?? again;
  const what =
    begin === undefined
      ? `sent it again${again.to === call.to ? '' : `, to ${again.to}`}`
      : 'ran the transaction again';
  const sinceNs = Math.min(sentNs, call.endedNs ?? call.sentNs);
  const when = sentNs === sinceNs ? 'At once' : `${durationText(sentNs - sinceNs)} later`;
  const who = call.from === clientsHost ? 'the client' : call.from;
  return {
    sentences: [first, `${when} ${who} ${what}${place === undefined ? '' : ` (${place})`}.`],
    calls: [call, begin ?? again],
  };
}

const hasFailed = ({ end, reply = '' }: ActionCall): boolean =>
  end !== 'replied' || /^5\d\d\b/.test(reply);

const isCommit = ({ request }: ActionCall): boolean => /^COMMIT\b/i.test(request);

const isBegin = ({ request }: ActionCall): boolean => /^(BEGIN|START TRANSACTION)\b/i.test(request);

/** The next call with the same words that arrived. */
const repetitionOf = (call: ActionCall, calls: readonly ActionCall[]): ActionCall | undefined =>
  calls
    .slice(calls.indexOf(call) + 1)
    .find(
      ({ from, request, sentNs, arrivedNs }) =>
        from === call.from &&
        request === call.request &&
        sentNs > call.sentNs &&
        arrivedNs !== undefined,
    );

/** `the reply was lost (lost-reply api-1 → db)`. */
export function fateOf(call: ActionCall, strikes: readonly Strike[]): string {
  const strike = strikeAt(call, strikes);
  const during = strike?.connection === undefined ? 'during ' : '';
  return `${outcomeOf(call, strike)}${strike === undefined ? '' : ` (${during}${strike.name})`}`;
}

function outcomeOf(call: ActionCall, strike: Strike | undefined): string {
  const { to, end, reply, sentNs, arrivedNs, answeredNs, endedNs = Infinity } = call;
  if (end === 'replied') return `the reply was ${reply}`;
  if (end === 'refused') return 'the connection was refused';
  if (arrivedNs === undefined) return 'the request did not arrive';
  if (end === 'abandoned' && strike?.connection === undefined)
    return `gave up after ${durationText(endedNs - sentNs)} without a reply, though the request arrived`;
  return answeredNs === undefined ? `${to} read it but did not reply` : 'the reply was lost';
}

/** The fault of the call's own connection, or else one of its ends or its link at that time. */
export function strikeAt(call: ActionCall, strikes: readonly Strike[]): Strike | undefined {
  const { from, to, sentNs, answeredNs, end, endedNs = answeredNs ?? sentNs } = call;
  const then = strikes.filter((strike) => overlaps(strike, sentNs, endedNs));
  const isOwn = ({ connection, fromNs }: Strike): boolean =>
    connection?.from === from &&
    connection.to === to &&
    end !== 'replied' &&
    (fromNs === endedNs ||
      (connection.request === call.request && fromNs >= (answeredNs ?? Infinity)));
  const ends = new Set([from, to]);
  const onLink = end === 'open' ? strikes.filter(({ fromNs }) => fromNs >= sentNs) : then;
  return (
    then.find(isOwn) ??
    onLink.slice(0, openStrikesMax).find(isOwn) ??
    then.find((strike) => strike.connection === undefined && isOn(strike, ends))
  );
}

/** A call without an end may have lost its reply shortly after that was written. */
const openStrikesMax = 20;
