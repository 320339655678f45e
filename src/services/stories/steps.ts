/**
 * Builds the steps of the sequence diagram of a finding's actions (operations in the user's terms,
 * such as `deposit 17`). They come from the wire log of recorded requests and statements if there
 * is one, and otherwise from the history.
 */
import { clientsHost } from '../../core/model/ids.ts';
import { present } from '../../core/data/present.ts';
import type { SequenceStep } from '../../core/findings/sequence.ts';
import { isServiceCall } from '../../wire/protocols/registry.ts';
import { shortened } from '../../core/text/visible-text.ts';
import {
  type RecordedAction,
  type DuplicateRequest,
  hasStatus,
  outcomeWords,
  requestsText,
} from './action.ts';
import type { FaultHit } from './fault-hits.ts';
import { brief, endNs, sentNs, type LoggedStatement } from './wire/statement.ts';
import { fateOf, framesOf } from './wire/wire-story.ts';

/** The number of steps that fit on the first screen of the report. */
const stepsMax = 14;

/**
 * One request and one reply for the action, and another pair for its `copy`, the duplicate that a
 * nemesis sent. The history only has the times of the action's start and end, so steps in between
 * are `untimed`.
 */
export function stepsOfHistory(action: RecordedAction): SequenceStep[] {
  const { name, client, outcome, copy, fromNs, toNs } = action;
  const exchange = ({
    node = 'service',
    requests,
  }: RecordedAction | DuplicateRequest): SequenceStep[] => {
    const last = requests.at(-1);
    const text = [requestsText(requests.slice(0, -1)), last?.text ?? name]
      .filter(Boolean)
      .join(', ');
    const isLost = last === undefined ? outcome === 'info' : !hasStatus(last);
    const kind = isLost ? 'lost' : 'reply';
    const reply = last?.result ?? outcomeWords[outcome];
    return [
      { timeNs: fromNs, kind: 'request', from: client, to: node, text, action: name },
      { timeNs: toNs, kind, from: node, to: client, text: reply, action: name },
    ];
  };
  const [sent, replied] = exchange(action) as [SequenceStep, SequenceStep];
  if (copy === undefined) return [sent, replied];
  const [sentAgain, repliedAgain] = exchange(copy) as [SequenceStep, SequenceStep];
  const marked = {
    ...sentAgain,
    text: `again (duplicate-request): ${sentAgain.text}`,
    stressed: true as const,
  };
  return copy.when === 'at once'
    ? [sent, marked, replied, repliedAgain]
    : [
        sent,
        { ...replied, timeNs: fromNs, untimed: true },
        { ...marked, untimed: true },
        repliedAgain,
      ];
}

/**
 * Draws a fault: as a lost reply between two nodes if its request is known, or else as a banner.
 */
export function stepOfFaultHit({ fromNs: timeNs, text, name, connection }: FaultHit): SequenceStep {
  if (connection?.request === undefined || connection.from === clientsHost)
    return { timeNs, kind: 'fault', text };
  const lost = `reply to ${connection.request} lost (${name})`;
  return {
    timeNs,
    kind: 'lost',
    from: connection.to,
    to: connection.from,
    text: lost,
    stressed: true,
  };
}

/**
 * The steps of an action's recorded statements; those in `stressed` are highlighted. A normal reply
 * shares the row of its request, unless it goes to the client or other calls of the action lie
 * between.
 */
export function stepsOfStatements(
  { name: action, client }: RecordedAction,
  statements: readonly LoggedStatement[],
  stressed: readonly LoggedStatement[],
  faultHits: readonly FaultHit[],
): SequenceStep[] {
  return statements.flatMap((each, i): SequenceStep[] => {
    const { to, result, isReplyLost, isGuess } = each;
    const from = each.from === clientsHost ? client : each.from;
    const common = {
      ...(!isGuess && { action }),
      ...(stressed.includes(each) && { stressed: true as const }),
    };
    const sent = { ...common, ...present({ place: framesOf(each)[0] }), timeNs: sentNs(each) };
    const step = { ...sent, from, to, kind: 'request', text: brief(each) } as const;
    const replyBase = { ...common, timeNs: endNs(each), from: to, to: from };
    if (isReplyLost || result === undefined)
      return [step, { ...replyBase, kind: 'lost', text: fateOf(each, faultHits) }];
    if (each.injectedBy !== undefined)
      return [step, { ...replyBase, kind: 'reply', text: fateOf(each, faultHits), stressed: true }];
    // An HTTP result begins with its status of three digits.
    const reply = isServiceCall(each.protocol) ? result.slice(0, 3) : shortened(result, 30);
    if (from === client || (statements[i + 1]?.arrivedNs ?? Infinity) < replyBase.timeNs)
      return [step, { ...replyBase, kind: 'reply', text: reply || 'reply' }];
    return [{ ...step, text: reply === '' ? step.text : `${step.text} → ${reply}` }];
  });
}

/**
 * Sorts the steps by time. If there are too many, it keeps those nearest to the important ones, and
 * replaces each gap with a note that counts its steps.
 */
export function arrangeSteps(steps: readonly SequenceStep[]): SequenceStep[] {
  const sorted = steps.toSorted((a, b) => a.timeNs - b.timeNs);
  const anchors = sorted.flatMap((step, i) => (isAnchor(step) ? [i] : []));
  const distance = (i: number): number => Math.min(...anchors.map((each) => Math.abs(each - i)));
  const byDistance = [...sorted.keys()].toSorted((a, b) => distance(a) - distance(b));
  // `kept` has indexes into `sorted`. Up to two extra steps stay, as notes would save no room.
  const kept = new Set(sorted.length <= stepsMax + 2 ? byDistance : byDistance.slice(0, stepsMax));
  return sorted.flatMap((step, i): SequenceStep[] => {
    if (kept.has(i)) return [step];
    // Only the first step of a gap produces output. A gap of one step shows that step itself.
    if (i > 0 && !kept.has(i - 1)) return [];
    const gapLength = Math.min(sorted.length, ...[...kept].filter((each) => each > i)) - i;
    return gapLength === 1
      ? [step]
      : [{ timeNs: step.timeNs, kind: 'note', text: `${gapLength} more steps` }];
  });
}

/** The important steps: highlighted ones, faults, and the client's requests and replies. */
const isAnchor = ({ stressed, kind, from = '', to = '' }: SequenceStep): boolean =>
  stressed === true || kind === 'fault' || from.startsWith('client ') || to.startsWith('client ');
