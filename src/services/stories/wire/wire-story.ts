/**
 * Writes the sentences that explain a finding by its statements: a race, a lost reply or a repeated
 * write. A strike is one period in which a fault was active. A miss is a read that did not see
 * another action's write. A statement's brief is its short description.
 */
import { clientsHost } from '../../../core/model/ids.ts';
import { durationText } from '../../../core/text/duration.ts';
import { shortened } from '../../../core/text/visible-text.ts';
import { nsPerMs } from '../../../core/time.ts';
import { tagsOf } from '../../../sql/tags.ts';
import { endsProcess, isOn, overlaps, type FaultHit } from '../fault-hits.ts';
import type { MissedWrite } from './conflicts.ts';
import {
  brief,
  endNs,
  wasAbandoned,
  wasHitByFault,
  sentNs,
  type LoggedStatement,
  tookEffect,
} from './statement.ts';
import { hasIdInText } from './row-names.ts';
import { hasValue, valuesOf } from './values.ts';

export interface WireStory {
  readonly sentences: readonly string[];
  /** The statements that the sentences name. */
  readonly named: readonly LoggedStatement[];
}

export const framesOf = ({ frames, text }: LoggedStatement): readonly string[] =>
  frames?.length ? frames : tagsOf(text).frames;

/** Returns the code location in parentheses. A frame without a line is a controller or a route. */
function locationSuffix(statement: LoggedStatement): string {
  const [frame] = framesOf(statement);
  return frame === undefined ? '' : ` (${/:\d/.test(frame) ? '' : 'in '}${frame})`;
}

const shortBrief = (statement: LoggedStatement): string => shortened(brief(statement), 50);

/** Describes a race. Returns nothing unless `misses` has one miss for each of two actions. */
export function raceSentences(
  misses: readonly MissedWrite[],
  nameOf: (id: number) => string,
): string[] {
  if (misses.length !== 2) return [];
  const isSure = misses.every(
    ({ read, write, isCertain }) => isCertain && !read.isGuess && !write.isGuess,
  );
  const names = misses.map(({ read }) => nameOf(read.action!)).join(' and ');
  const data = [...new Set(misses.map(({ write }) => write.access.writes[0]))].join(' and ');
  const whatEachRead = `${isSure ? '' : 'probably '}each read ${data}`;
  const { read, write } = misses[0]!;
  const whose = write === misses[1]!.write ? nameOf(write.action!) : 'the other';
  return [`${names} ${whatEachRead} before ${whose}'s write was committed${locationSuffix(read)}.`];
}

/**
 * Describes the most relevant statement that a fault affected, and its retry. Returns undefined if
 * every statement that may have had an effect got a normal reply.
 */
export function doubtStory(
  statements: readonly LoggedStatement[],
  faultHits: readonly FaultHit[],
): WireStory | undefined {
  // Prefer an unknown outcome, then an injected error without effect, then the client's 500.
  const weight = (each: LoggedStatement): number =>
    -16 * Number(each.injectedBy !== undefined && each.replacedStatus === undefined) -
    32 * Number(each.from === clientsHost && statements.some(({ injectedBy }) => injectedBy)) +
    8 * Number(each.transaction.at(-1) === each) +
    4 * Number(repetitionOf(each, statements) !== undefined) +
    2 * Number(each.access.kind === 'commit') +
    Number(each.from !== clientsHost);
  const [affected] = statements.filter(wasHitByFault).toSorted((a, b) => weight(b) - weight(a));
  if (affected === undefined) return undefined;
  const sender = affected.from === clientsHost ? 'The client' : affected.from;
  const whose = affected.isGuess ? ', probably for this action' : '';
  const first = `${sender} sent ${shortBrief(affected)} to ${affected.to}${whose}, and ${fateOf(affected, faultHits)}.`;
  const retry = repetitionOf(affected, statements);
  return retry === undefined
    ? { sentences: [first], named: [affected] }
    : { sentences: [first, retrySentence(affected, retry)], named: [affected, retry] };
}

/** Describes a write of the action's id that took effect twice, regardless of its replies. */
export function repeatStory(
  statements: readonly LoggedStatement[],
  id: number,
): WireStory | undefined {
  const hasId = (each: LoggedStatement): boolean =>
    hasValue(valuesOf(each).sent, id) || hasIdInText(each, id);
  const writes = statements.filter(
    (each) => tookEffect(each) && !wasAbandoned(each) && each.from !== clientsHost && hasId(each),
  );
  const first = writes.find((each) => repetitionOf(each, writes));
  if (first === undefined) return undefined;
  const retry = repetitionOf(first, writes)!;
  const sentence = `${first.from} sent ${shortBrief(first)} to ${first.to}, with the value ${id}.`;
  return { sentences: [sentence, retrySentence(first, retry)], named: [first, retry] };
}

function retrySentence(first: LoggedStatement, retry: LoggedStatement): string {
  const start = retry.transaction[0]!;
  const elsewhere = retry.to === first.to ? '' : `, to ${retry.to}`;
  const deed = start === retry ? `sent it again${elsewhere}` : 'ran the transaction again';
  const laterNs = sentNs(start) - endNs(first);
  const when = laterNs <= 0 ? 'Meanwhile' : `${durationText(laterNs)} later`;
  const sender = retry.from === clientsHost ? 'the client' : retry.from;
  return `${when} ${sender} ${retry.isGuess ? 'probably ' : ''}${deed}${locationSuffix(start)}.`;
}

/**
 * Finds a later statement with the same brief. Values may differ, as a timestamp does. A commit
 * counts as repeated only if its transaction has the same first write. A statement whose action was
 * guessed may belong to another request, so it is chosen only if there are no others.
 */
function repetitionOf(
  first: LoggedStatement,
  all: readonly LoggedStatement[],
): LoggedStatement | undefined {
  const wordsOf = (each: LoggedStatement): string =>
    brief(each) + brief(each.transaction.find(({ access }) => access.kind === 'write') ?? each);
  const isRepetition = (each: LoggedStatement): boolean =>
    each.arrivedNs > first.arrivedNs &&
    each.transaction !== first.transaction &&
    (each.from === clientsHost) === (first.from === clientsHost) &&
    wordsOf(each) === wordsOf(first);
  return all.find((each) => !each.isGuess && isRepetition(each)) ?? all.find(isRepetition);
}

/** Says what happened to a statement: `the reply was lost (lost-reply api-1 → db)`. */
export function fateOf(statement: LoggedStatement, faultHits: readonly FaultHit[]): string {
  const { from, to, result, isReplyLost, injectedBy, replacedStatus } = statement;
  if (injectedBy !== undefined && !isReplyLost) {
    const error = result?.split(/:? /, 1)[0];
    const injected = error === undefined ? 'reset the connection' : `injected the error ${error}`;
    const injection = replacedStatus ? `replaced its ${replacedStatus} with a ${error}` : injected;
    return `dsp ${injection} (${injectedBy} ${from} → ${to})`;
  }
  const faultHit = faultHitAt(statement, faultHits);
  // A fault on this very connection caused the loss. Any other fault only coincided with it.
  const during = faultHit?.connection === undefined ? 'during ' : '';
  const lost = during === '' ? 'the reply was lost' : 'never got the reply';
  const replied = isReplyLost ? lost : `the reply was ${result?.split(' ', 1)[0]}`;
  const outcome = result === undefined ? `${to} did not reply` : replied;
  return faultHit === undefined ? outcome : `${outcome} (${during}${faultHit.name})`;
}

/** A reply may still be in transit for this long when its connection breaks. */
const transitNs = 50 * nsPerMs;
const startupNs = 5000 * nsPerMs;

/** Finds the fault that hit the statement's connection, or else its link or one of its nodes. */
export function faultHitAt(
  statement: LoggedStatement,
  faultHits: readonly FaultHit[],
): FaultHit | undefined {
  const { from, to, result, isReplyLost } = statement;
  const atNs = endNs(statement);
  const concurrent = faultHits.filter((faultHit) =>
    overlaps(faultHit, sentNs(statement), atNs + transitNs),
  );
  const [onConnection] = concurrent
    .filter(({ connection }) => connection?.from === from && connection.to === to)
    .toSorted((a, b) => Math.abs(a.fromNs - atNs) - Math.abs(b.fromNs - atNs));
  if (onConnection !== undefined && (isReplyLost || result === undefined)) return onConnection;
  const onLink = concurrent.find((each) => !each.connection && isOn(each, new Set([from, to])));
  if (onLink !== undefined || result !== undefined) return onLink;
  // A restart is recorded until its process has ended, but the new one does not listen at once.
  return faultHits.findLast(
    (each) => endsProcess(each) && each.touched?.has(to) && overlaps(each, atNs - startupNs, atNs),
  );
}
