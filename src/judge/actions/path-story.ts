/**
 * The faults on the path of actions, where their calls are not known. Several requests may use a
 * link at once, so a lost reply is never said to be the action's own.
 */
import { durationText, offsetText } from '../../core/duration.ts';
import { clientsHost } from '../../core/ids.ts';
import { nsPerSecond } from '../../core/time.ts';
import { delayStory, isRead } from '../injected-story.ts';
import type { StoryInput } from '../story-input.ts';
import { type Action, type Copy, hasStatus, othersInFlight } from './action.ts';
import { isOn, overlaps, pathOf, type Strike } from './strikes.ts';

export interface PathStory {
  readonly sentence: string;
  /** Those that the sentence names. */
  readonly strikes: readonly Strike[];
}

const namedMax = 3;

/** A node may go on with a request that its client has given up. */
const lateNs = 2 * nsPerSecond;

/** `looksAhead`: what happened after the action may matter, as for one that was lost. */
export function pathStory(
  actions: readonly Action[],
  all: readonly Strike[],
  looksAhead: boolean,
  input: StoryInput,
): PathStory {
  const path = new Set(actions.flatMap((action) => Array.from(pathOf(action, input))));
  const fromNs = Math.min(...actions.map((action) => action.fromNs));
  const endNs = Math.max(...actions.map((action) => action.toNs));
  const isOpen = actions.some(({ outcome }) => outcome === 'info');
  const onPath = all.filter((strike) => isOn(strike, path) && mayBeOwn(strike, actions));
  const during = onPath.filter((strike) => overlaps(strike, fromNs, endNs));
  const later = onPath.filter((strike) => strike.fromNs > endNs);
  const after = firstOf(
    later.filter((each) => looksAhead || (isOpen && each.fromNs < endNs + lateNs)),
  );
  const named = during
    .toSorted((a, b) => weightOf(b) - weightOf(a))
    .slice(0, namedMax)
    .toSorted((a, b) => a.fromNs - b.fromNs);
  const [it, its] = actions.length === 1 ? ['it', 'its'] : ['they', 'their'];
  const more = during.length > named.length ? `; ${during.length} faults in all` : '';
  const delays = input.injected === undefined ? [] : delayStory(input.injected);
  const sentences = [
    named.length === 0
      ? `No ${delays.length > 0 ? 'other ' : ''}fault struck ${its} path while ${it} ran.`
      : `On ${its} path while ${it} ran: ${named.map((each) => timed(each, fromNs)).join('; ')}${more}.`,
    ...doubtAbout(named, actions, input),
    ...(after.length === 0
      ? []
      : [
          `First on ${its} path afterwards: ${after.map((each) => afterwards(each, endNs)).join('; ')}.`,
        ]),
  ];
  return {
    sentence: (named.length === 0 ? [...delays, ...sentences] : sentences).join(' '),
    strikes: [...named, ...after],
  };
}

/** A client's connection that broke was another client's, if these actions got their replies. */
function mayBeOwn({ connection, fromNs }: Strike, actions: readonly Action[]): boolean {
  if (connection?.from !== clientsHost) return true;
  const lacksReply = ({ node, requests }: Action | Copy, isOk: boolean): boolean =>
    node === connection.to && (requests.length === 0 ? !isOk : !requests.every(hasStatus));
  return actions.some(
    (action) =>
      fromNs <= action.toNs &&
      [action, action.copy ?? action].some((sent) => lacksReply(sent, action.outcome === 'ok')),
  );
}

/** A lost reply to a write says more than one to a read, and a commit is the write that counts. */
function weightOf({ connection }: Strike): number {
  if (connection === undefined) return 2;
  if (connection.request === undefined || isRead(connection.request)) return 0;
  return /^COMMIT/i.test(connection.request) ? 3 : 1;
}

/** Connections break hundreds of times in a run, which must not hide the next fault of a node. */
function firstOf(later: readonly Strike[]): Strike[] {
  const first = later.find((strike) => weightOf(strike) > 0);
  const lasting = later.find(({ connection }) => connection === undefined);
  return [...new Set([first, lasting])].filter((strike) => strike !== undefined);
}

const timed = ({ text, connection, fromNs }: Strike, sentNs: number): string =>
  connection === undefined ? `${text}, begun ${offsetText(fromNs, sentNs)} the request` : text;

const afterwards = ({ text, fromNs }: Strike, endNs: number): string =>
  `${text}, ${durationText(fromNs - endNs)} later`;

function doubtAbout(
  named: readonly Strike[],
  actions: readonly Action[],
  input: StoryInput,
): string[] {
  const [action] = actions as [Action];
  const shared = named.find(({ connection }) => connection?.request !== undefined);
  if (shared === undefined || actions.length > 1) return [];
  const others = othersInFlight(action, shared.fromNs, input.history);
  if (others === 0) return [];
  const were = others === 1 ? '1 other request was' : `${others} other requests were`;
  return [`${were} in flight at ${action.node} then, so the reply may have been another's.`];
}
