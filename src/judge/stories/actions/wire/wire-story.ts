/** The sentences that come from statements: a race, a reply that was lost, and a repetition. */
import { clientsHost } from '../../../../core/model/ids.ts';
import { durationText } from '../../../../core/text/duration.ts';
import { shortened } from '../../../../core/text/visible-text.ts';
import { nsPerMs } from '../../../../core/time.ts';
import { tagsOf } from '../../../../core/wire/tags.ts';
import { isOn, overlaps, type Strike } from '../strikes.ts';
import type { Miss } from './conflicts.ts';
import { brief, endNs, isTroubled, sentNs, type Statement, tookEffect } from './statement.ts';
import { hasValue, valuesOf } from './values.ts';

export interface WireStory {
  readonly sentences: readonly string[];
  /** The statements that the sentences name. */
  readonly named: readonly Statement[];
}

export const framesOf = ({ frames, text }: Statement): readonly string[] =>
  frames?.length ? frames : tagsOf(text).frames;

/** A frame without a line is a controller or a route. */
function placed(statement: Statement): string {
  const [frame] = framesOf(statement);
  return frame === undefined ? '' : ` (${/:\d/.test(frame) ? '' : 'in '}${frame})`;
}

const short = (statement: Statement): string => shortened(brief(statement), 50);

/** `misses` has one for each of two actions, or the result is empty. */
export function raceSentences(misses: readonly Miss[], nameOf: (id: number) => string): string[] {
  if (misses.length !== 2) return [];
  const isSure = misses.every(
    ({ read, write, isCertain }) => isCertain && !read.isGuess && !write.isGuess,
  );
  const names = misses.map(({ read }) => nameOf(read.action!)).join(' and ');
  const data = [...new Set(misses.map(({ write }) => write.access.writes[0]))].join(' and ');
  const each = `${isSure ? '' : 'probably '}each read ${data}`;
  const { read, write } = misses[0]!;
  const whose = write === misses[1]!.write ? nameOf(write.action!) : 'the other';
  return [`${names} ${each} before ${whose}'s write was committed${placed(read)}.`];
}

/** Undefined if every statement that may have had an effect got a good reply. */
export function doubtStory(
  statements: readonly Statement[],
  strikes: readonly Strike[],
): WireStory | undefined {
  // An injected error without an effect says less than a doubt, but more than the client's 500.
  const weight = (each: Statement): number =>
    -16 * Number(each.injectedBy !== undefined && each.replacedStatus === undefined) -
    32 * Number(each.from === clientsHost && statements.some(({ injectedBy }) => injectedBy)) +
    8 * Number(each.transaction.at(-1) === each) +
    4 * Number(repetitionOf(each, statements) !== undefined) +
    2 * Number(each.access.kind === 'commit') +
    Number(each.from !== clientsHost);
  const [lost] = statements.filter(isTroubled).toSorted((a, b) => weight(b) - weight(a));
  if (lost === undefined) return undefined;
  const sender = lost.from === clientsHost ? 'The client' : lost.from;
  const whose = lost.isGuess ? ', probably for this action' : '';
  const first = `${sender} sent ${short(lost)} to ${lost.to}${whose}, and ${fateOf(lost, strikes)}.`;
  const again = repetitionOf(lost, statements);
  return again === undefined
    ? { sentences: [first], named: [lost] }
    : { sentences: [first, againSentence(lost, again)], named: [lost, again] };
}

/** A write of the action's id that took effect twice, whatever became of its replies. */
export function repeatStory(statements: readonly Statement[], id: number): WireStory | undefined {
  const writes = statements.filter(
    (each) => tookEffect(each) && each.from !== clientsHost && hasValue(valuesOf(each).sent, id),
  );
  const first = writes.find((each) => repetitionOf(each, writes));
  if (first === undefined) return undefined;
  const again = repetitionOf(first, writes)!;
  const sentence = `${first.from} sent ${short(first)} to ${first.to}, with the value ${id}.`;
  return { sentences: [sentence, againSentence(first, again)], named: [first, again] };
}

function againSentence(first: Statement, again: Statement): string {
  const start = again.transaction[0]!;
  const elsewhere = again.to === first.to ? '' : `, to ${again.to}`;
  const what = start === again ? `sent it again${elsewhere}` : 'ran the transaction again';
  const laterNs = sentNs(start) - endNs(first);
  const when = laterNs <= 0 ? 'Meanwhile' : `${durationText(laterNs)} later`;
  const who = again.from === clientsHost ? 'the client' : again.from;
  return `${when} ${who} ${again.isGuess ? 'probably ' : ''}${what}${placed(start)}.`;
}

/** Values may differ, as a timestamp does. A commit is repeated only with the same first write. */
function repetitionOf(first: Statement, all: readonly Statement[]): Statement | undefined {
  const wordsOf = (each: Statement): string =>
    brief(each) + brief(each.transaction.find(({ access }) => access.kind === 'write') ?? each);
  return all.find(
    (each) =>
      each.arrivedNs > first.arrivedNs &&
      each.transaction !== first.transaction &&
      (each.from === clientsHost) === (first.from === clientsHost) &&
      wordsOf(each) === wordsOf(first),
  );
}

/** `the reply was lost (lost-reply api-1 → db)`. */
export function fateOf(statement: Statement, strikes: readonly Strike[]): string {
  const { from, to, result, isReplyLost, injectedBy, replacedStatus } = statement;
  if (injectedBy !== undefined && !isReplyLost) {
    const error = result?.split(/:? /, 1)[0];
    const injected = error === undefined ? 'reset the connection' : `injected the error ${error}`;
    const what = replacedStatus ? `replaced its ${replacedStatus} with a ${error}` : injected;
    return `dsp ${what} (${injectedBy} ${from} → ${to})`;
  }
  const strike = strikeAt(statement, strikes);
  const during = strike?.connection === undefined ? 'during ' : '';
  const lost = during === '' ? 'the reply was lost' : 'never got the reply';
  const replied = isReplyLost ? lost : `the reply was ${result?.split(' ', 1)[0]}`;
  const outcome = result === undefined ? `${to} did not reply` : replied;
  return strike === undefined ? outcome : `${outcome} (${during}${strike.name})`;
}

/** A reply may be on its way for this long when its connection breaks. */
const transitNs = 50 * nsPerMs;

/** The fault of its own connection, or else one of its ends or its link at that time. */
export function strikeAt(statement: Statement, strikes: readonly Strike[]): Strike | undefined {
  const { from, to, result, isReplyLost } = statement;
  const atNs = endNs(statement);
  const then = strikes.filter((strike) => overlaps(strike, sentNs(statement), atNs + transitNs));
  const [own] = then
    .filter(({ connection }) => connection?.from === from && connection.to === to)
    .toSorted((a, b) => Math.abs(a.fromNs - atNs) - Math.abs(b.fromNs - atNs));
  if (own !== undefined && (isReplyLost || result === undefined)) return own;
  return then.find((strike) => !strike.connection && isOn(strike, new Set([from, to])));
}
