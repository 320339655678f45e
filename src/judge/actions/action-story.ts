/**
 * The story and the picture of a finding about actions. They open on the request that did it, not
 * on the check that noticed. They state recorded facts, and never claim a cause.
 */
import { durationText } from '../../core/duration.ts';
import type { SequenceStep } from '../../core/sequence.ts';
import type { ActionCall } from '../../core/simulated-record.ts';
import type { Finding } from '../../core/verdict.ts';
import type { StoryInput } from '../story-input.ts';
import {
  type Action,
  actionsOf,
  overlapNs,
  requestSentence,
  requestsText,
  wasSentTwice,
} from './action.ts';
import { callStory, strikeAt } from './call-story.ts';
import { pathStory } from './path-story.ts';
import { arranged, stepOfStrike, stepsOfCalls, stepsOfHistory } from './steps.ts';
import { type Strike, strikesIn } from './strikes.ts';

/** Returns a function that tells a finding anew, or gives undefined if it is not about actions. */
export function actionTeller(input: StoryInput): (finding: Finding) => Finding | undefined {
  let strikes: readonly Strike[] | undefined;
  return (finding) => {
    const actions = actionsOf(finding, input.history);
    if (actions.length === 0) return undefined;
    strikes ??= strikesIn(input);
    const { story, steps } = told(finding, actions, strikes, input);
    return { ...finding, story, sequence: arranged(steps) };
  };
}

/** The terminal shows three sentences, so there are no more. */
function told(
  { type }: Finding,
  actions: readonly Action[],
  strikes: readonly Strike[],
  input: StoryInput,
): { story: string[]; steps: SequenceStep[] } {
  const callsOf = ({ id }: Action): ActionCall[] =>
    (input.calls ?? []).filter(({ action }) => action === id);
  const [action, other] = actions as [Action, Action?];
  const isLoss = type === 'acknowledged-but-lost';
  const own = other === undefined ? callStory(callsOf(action), strikes) : undefined;
  const isCopied = other === undefined && wasSentTwice(action);
  const isRepeated = own?.calls.length === 2 && !isLoss;
  // Work that a node or a worker does after the reply may be done twice too.
  const looksAhead = isLoss || (type === 'took-effect-twice' && !isCopied);
  const onPath = pathStory(
    actions,
    isOwnKnown(actions, callsOf) ? withoutOthers(strikes, actions, callsOf) : strikes,
    looksAhead,
    input,
  );
  const request = other === undefined ? requestSentence(action) : pairSentence(action, other);
  const copy = isCopied
    ? [`The nemesis duplicate-request sent it again: ${requestsText(action, true)}.`]
    : [];
  const story = isRepeated
    ? [...own.sentences, [request, ...copy].join(' ')]
    : [request, [...copy, ...(own?.sentences ?? [])].join(' '), onPath.sentence].filter(Boolean);
  const stressed = own?.calls ?? [];
  const drawn = new Set(
    actions
      .flatMap(callsOf)
      .map((call) => (call.end === 'replied' ? undefined : strikeAt(call, strikes))),
  );
  const steps = [
    ...actions.flatMap((each) =>
      callsOf(each).length === 0
        ? stepsOfHistory(each)
        : stepsOfCalls(each, callsOf(each), stressed, strikes),
    ),
    ...(isRepeated ? [] : onPath.strikes.filter((strike) => !drawn.has(strike)).map(stepOfStrike)),
  ];
  return { story, steps };
}

type CallsOf = (action: Action) => readonly ActionCall[];

const isOwnKnown = (actions: readonly Action[], callsOf: CallsOf): boolean =>
  actions.every((action) => callsOf(action).length > 0);

/** Leaves out the connections that broke while the actions ran, and are known to be of others. */
function withoutOthers(
  strikes: readonly Strike[],
  actions: readonly Action[],
  callsOf: CallsOf,
): Strike[] {
  const own = new Set(actions.flatMap(callsOf).map((call) => strikeAt(call, strikes)));
  const endNs = Math.max(...actions.map(({ toNs }) => toNs));
  return strikes.filter(
    (strike) => strike.connection === undefined || strike.fromNs > endNs || own.has(strike),
  );
}

function pairSentence(one: Action, other: Action): string {
  const named = (action: Action): string =>
    `${action.name}${action.node === undefined ? '' : ` at ${action.node}`}${action.requests.length === 0 ? '' : ` (${requestsText(action)})`}`;
  const sharedNs = overlapNs(one, other);
  return sharedNs >= 0
    ? `${named(one)} and ${named(other)} ran at the same time, for ${durationText(sharedNs)}.`
    : `${named(one)} had ended ${durationText(-sharedNs)} before ${named(other)} began.`;
}
