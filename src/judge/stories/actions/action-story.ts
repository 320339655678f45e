/**
 * The story and the picture of a finding about actions. They open on the request that did it, not
 * on the check that noticed. They state recorded facts, and never claim a cause.
 */
import { durationText } from '../../../core/text/duration.ts';
import { eachEntry } from '../../../core/history/entry-columns.ts';
import { actionsIn, type PerformedAction } from '../../../core/history/performed-actions.ts';
import { present } from '../../../core/data/present.ts';
import type { SequenceStep } from '../../../core/findings/sequence.ts';
import type { ActionCall } from '../../../core/model/simulated-record.ts';
import type { Finding } from '../../../core/findings/verdict.ts';
import type { StoryInput } from '../story-input.ts';
import {
  type Action,
  actionsOf,
  overlapNs,
  requestSentence,
  requestsText,
  copySentence,
  outcomeWords,
} from './action.ts';
import { callStory, strikeAt } from './call-story.ts';
import { commonFault } from './common-fault.ts';
import { interleavingOf } from './interleaving.ts';
import { neighboursOf } from './neighbours.ts';
import { type Outlook, pathStory } from './path-story.ts';
import { withOwners } from './reply-owners.ts';
import { arranged, stepOfStrike, stepsOfCalls, stepsOfHistory } from './steps.ts';
import { type Strike, strikesIn } from './strikes.ts';
import { unknownOutcomesSentence } from './unknown-outcomes.ts';
import { workerSentence } from './worker-story.ts';

/** Returns a function that tells a finding anew, or gives undefined if it is not about actions. */
export function actionTeller(input: StoryInput): (finding: Finding) => Finding | undefined {
  let performed: readonly PerformedAction[] | undefined;
  let strikes: readonly Strike[] | undefined;
  // The comparison reads the whole history, so only the first finding of each type gets it.
  const firsts = new Map<string, number | undefined>();
  return (finding) => {
    const actions = actionsOf(finding, input.history, input.statements);
    if (actions.length === 0) return undefined;
    const all = (performed ??= actionsIn(eachEntry(input.history)));
    strikes ??= withOwners(strikesIn(input), all);
    const { type, entries } = finding;
    if (!firsts.has(type)) firsts.set(type, entries[0]);
    const { story, steps } = storyOfFinding(
      finding,
      actions,
      strikes,
      input,
      firsts.get(type) === entries[0],
    );
    const interleaving =
      input.statements &&
      interleavingOf(
        actions.map(({ id }) => id),
        neighboursOf(finding, actions, all),
        input.statements,
        steps,
        (id) => nameOf(id, all),
      );
    const doubt = unknownOutcomesSentence(finding, actions, all, input.history);
    if (doubt !== undefined) story.push(doubt);
    return { ...finding, story, sequence: arranged(steps), ...present({ interleaving }) };
  };
}

/** `deposit 17`. */
const nameOf = (id: number, performed: readonly PerformedAction[]): string =>
  `${performed.find((each) => each.id === id)?.action ?? 'action'} ${id}`;

/** The terminal shows three sentences, so there are no more. */
function storyOfFinding(
  finding: Finding,
  actions: readonly Action[],
  strikes: readonly Strike[],
  input: StoryInput,
  isFirst: boolean,
): { story: string[]; steps: SequenceStep[] } {
  const { type } = finding;
  const [action, other] = actions as [Action, Action?];
  const calls = actions.map(({ id }) => (input.calls ?? []).filter((call) => call.action === id));
  const own = other === undefined ? callStory(calls[0]!, strikes) : undefined;
  const request = other === undefined ? requestSentence(action) : pairSentence(action, other);
  const copied = actions.flatMap(({ name, copy }) =>
    copy === undefined ? [] : [copySentence(other === undefined ? 'it' : name, copy)],
  );
  const steps = actions.flatMap((each, i) =>
    calls[i]!.length === 0
      ? stepsOfHistory(each)
      : stepsOfCalls(each, calls[i]!, own?.calls ?? [], strikes),
  );
  const ofWorker =
    type === 'took-effect-twice' && workerSentence(action.id, input.statements ?? []);
  if (ofWorker) return { story: [ofWorker, [request, ...copied].join(' ')], steps };
  if (type === 'took-effect-twice' && own?.calls.length === 2)
    return { story: [...own.sentences, [request, ...copied].join(' ')], steps };
  const ofCalls = new Set(calls.flat().map((call) => strikeAt(call, strikes)));
  // Where the calls are known, so are the connections that broke and were those of other actions.
  const isOfOthers = (strike: Strike): boolean =>
    strike.connection !== undefined && !ofCalls.has(strike);
  const relevant = calls.every((each) => each.length > 0)
    ? strikes.filter((strike) => !isOfOthers(strike) || isBehind(strike, calls.flat()))
    : strikes;
  const isCompared = isFirst && other === undefined && own === undefined && copied.length === 0;
  const onPath =
    (isCompared ? commonFault(finding, action, relevant, input) : undefined) ??
    pathStory(actions, relevant, outlookOf(type, actions), input);
  const between = [...copied, ...(own?.sentences ?? [])].join(' ');
  const undrawn = onPath.strikes.filter(
    (strike) => strike.connection === undefined || !ofCalls.has(strike),
  );
  return {
    story: [request, between, onPath.sentence].filter(Boolean),
    steps: [...steps, ...undrawn.map(stepOfStrike)],
  };
}

/** What a node or a worker does after the reply, or without one, may be lost or done twice. */
function outlookOf(type: string, actions: readonly Action[]): Outlook {
  if (type === 'acknowledged-but-lost') return 'all';
  const isUnexplained = type === 'took-effect-twice' && actions[0]!.copy === undefined;
  return isUnexplained || actions.some(({ outcome }) => outcome === 'info') ? 'near' : 'none';
}

/** A worker has no action's context, so a connection of a node that made no call may matter. */
const isBehind = ({ connection }: Strike, calls: readonly ActionCall[]): boolean =>
  !calls.some(({ from, to }) => from === connection?.from || to === connection?.from);

function pairSentence(one: Action, other: Action): string {
  const sharedNs = overlapNs(one, other);
  return sharedNs >= 0
    ? `${named(one)} and ${named(other)} ran at the same time, for ${durationText(sharedNs)}.`
    : `${named(one)} had ended ${durationText(-sharedNs)} before ${named(other)} began.`;
}

/** `award 7 at api-1 (POST /wallets/3/points → 201)`. */
const named = ({ name, node, requests, outcome }: Action): string =>
  `${name}${node === undefined ? '' : ` at ${node}`} (${requestsText(requests) || outcomeWords[outcome]})`;
