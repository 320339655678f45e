/**
 * Builds the steps of the sequence diagram of a finding's actions, from the wire log if there is
 * one, and otherwise from the history.
 */
import { clientsHost } from '../../../core/model/ids.ts';
import { present } from '../../../core/data/present.ts';
import type { SequenceStep } from '../../../core/findings/sequence.ts';
import { isServiceCall } from '../../../core/protocols/registry.ts';
import { shortened } from '../../../core/text/visible-text.ts';
import { type Action, type Copy, hasStatus, outcomeWords, requestsText } from './action.ts';
import type { Strike } from './strikes.ts';
import { brief, endNs, sentNs, type LoggedStatement } from './wire/statement.ts';
import { fateOf, framesOf } from './wire/wire-story.ts';

/** The number of steps that fit on the first screen of the report. */
const stepsMax = 14;

/** The history has the times of an action's start and end only. */
export function stepsOfHistory(action: Action): SequenceStep[] {
  const { name, client, outcome, copy, fromNs, toNs } = action;
  const exchange = ({ node = 'service', requests }: Action | Copy): SequenceStep[] => {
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

export function stepOfStrike({ fromNs: timeNs, text, name, connection }: Strike): SequenceStep {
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

/** A normal reply shares the row of its request, unless other calls of the action lie between. */
export function stepsOfStatements(
  { name: action, client }: Action,
  statements: readonly LoggedStatement[],
  stressed: readonly LoggedStatement[],
  strikes: readonly Strike[],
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
      return [step, { ...replyBase, kind: 'lost', text: fateOf(each, strikes) }];
    if (each.injectedBy !== undefined)
      return [step, { ...replyBase, kind: 'reply', text: fateOf(each, strikes), stressed: true }];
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
export function arranged(steps: readonly SequenceStep[]): SequenceStep[] {
  const sorted = steps.toSorted((a, b) => a.timeNs - b.timeNs);
  const anchors = sorted.flatMap((step, i) => (isAnchor(step) ? [i] : []));
  const distance = (i: number): number => Math.min(...anchors.map((each) => Math.abs(each - i)));
  const byDistance = [...sorted.keys()].toSorted((a, b) => distance(a) - distance(b));
  const kept = new Set(sorted.length <= stepsMax + 2 ? byDistance : byDistance.slice(0, stepsMax));
  return sorted.flatMap((step, i): SequenceStep[] => {
    if (kept.has(i)) return [step];
    if (i > 0 && !kept.has(i - 1)) return [];
    const count = Math.min(sorted.length, ...[...kept].filter((each) => each > i)) - i;
    return count === 1
      ? [step]
      : [{ timeNs: step.timeNs, kind: 'note', text: `${count} more steps` }];
  });
}

const isAnchor = ({ stressed, kind, from = '', to = '' }: SequenceStep): boolean =>
  stressed === true || kind === 'fault' || from.startsWith('client ') || to.startsWith('client ');
