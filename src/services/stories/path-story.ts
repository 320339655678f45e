/**
 * Describes the faults on an action's path (its node and the roles behind it), for when its
 * database statements are not known. An action is an operation in the user's terms, such as
 * `deposit 17`. Several requests may use a link at once, so a lost reply may be another action's
 * unless its request contains this action's id.
 *
 * A `FaultHit` is one occurrence of a fault. It has a `connection` if it broke a single connection;
 * otherwise it is a lasting fault, such as a partition.
 */
import { durationText, offsetText } from '../../core/text/duration.ts';
import { clientsHost } from '../../core/model/ids.ts';
import { nsPerSecond } from '../../core/time.ts';
import { delayStory } from '../../judge/stories/injected-story.ts';
import type { StoryInput } from '../../judge/stories/story-input.ts';
import { type RecordedAction, type DuplicateRequest, hasStatus, othersInFlight } from './action.ts';
import { faultAsSeenBy } from './reply-owners.ts';
import {
  endsProcess,
  isOn,
  requestKindOf,
  overlaps,
  hostsOnPath,
  type FaultHit,
} from './fault-hits.ts';

export interface PathStory {
  readonly sentence: string;
  /** The faults that the sentence names. */
  readonly hits: readonly FaultHit[];
}

/** How many of the faults during the actions the sentence names. */
const namedMax = 2;

/** How long a node or a worker usually continues a request after its client has left. */
const lateNs = 2 * nsPerSecond;

/** Which faults after the actions may matter: all, only nearby ones of a new kind, or none. */
export type LaterFaults = 'all' | 'near' | 'none';

/**
 * Writes which faults hit the path while the actions ran, and which came first afterwards.
 * `onBackground` are those that hit the work of others for them, such as a job or a callback.
 */
export function pathStory(
  actions: readonly RecordedAction[],
  faults: readonly FaultHit[],
  outlook: LaterFaults,
  input: StoryInput,
  onBackground: readonly FaultHit[] = [],
): PathStory {
  const path = new Set(actions.flatMap((action) => Array.from(hostsOnPath(action, input))));
  const fromNs = Math.min(...actions.map((action) => action.fromNs));
  const endNs = Math.max(...actions.map((action) => action.toNs));
  // `faultAsSeenBy` drops lost replies that are known to belong to unrelated actions.
  const onPath = faults
    .filter((faultHit) => isOn(faultHit, path) && mayAffect(faultHit, actions))
    .flatMap((faultHit) => faultAsSeenBy(faultHit, actions) ?? []);
  const concurrent = onPath.filter((faultHit) => overlaps(faultHit, fromNs, endNs));
  const during = [...new Set([...concurrent, ...onBackground])];
  // Equal faults are named once. The most important ones are chosen, and listed by time.
  const byText = Map.groupBy(during, ({ text }) => text);
  const named = Array.from(byText.values(), ([first]) => first!)
    .toSorted((a, b) => weightOf(b) - weightOf(a))
    .slice(0, namedMax)
    .toSorted((a, b) => a.fromNs - b.fromNs);
  // With `near`, a later fault matters if none came during the actions, or if it is close and new.
  const matters = (later: FaultHit): boolean =>
    outlook === 'all' ||
    (outlook === 'near' &&
      (during.length === 0 || (later.fromNs < endNs + lateNs && !byText.has(later.text))));
  // A fault that is known to have hit the background work makes later ones a distraction.
  const candidates = onBackground.length > 0 ? [] : onPath;
  const after = firstLaterFaults(
    candidates.filter((faultHit) => faultHit.fromNs > endNs && matters(faultHit)),
    outlook,
  );
  const descriptions = named.map((each) =>
    describeDuring(each, byText.get(each.text)!.length, fromNs),
  );
  const [it, its] = actions.length === 1 ? ['it', 'its'] : ['they', 'their'];
  const andBackground = during.length > concurrent.length ? ` or ${its} background work` : '';
  const more = byText.size > named.length ? `; ${during.length} faults in all` : '';
  // The simulator's random delays are mentioned only if there is no fault to name.
  const delays = input.injected === undefined ? [] : delayStory(input.injected);
  const hasOtherFault = delays.length > 0 || actions.some(({ copy }) => copy !== undefined);
  const duringSentence =
    named.length === 0
      ? `No ${hasOtherFault ? 'other ' : ''}fault hit ${its} path while ${it} ran.`
      : `On ${its} path while ${it}${andBackground} ran: ${descriptions.join('; ')}${more}.`;
  const sentences = [duringSentence, ...ownershipCaveat(named, actions, input)];
  if (after.length > 0) {
    const later = after.map((each) => describeLater(each, endNs)).join('; ');
    sentences.push(`First on ${its} path afterwards: ${later}.`);
  }
  return {
    sentence: (named.length === 0 ? [...delays, ...sentences] : sentences).join(' '),
    hits: [...named, ...after],
  };
}

/**
 * False for a broken connection of a client, unless one of these actions lacks a reply from that
 * node. Otherwise the connection was another client's.
 */
function mayAffect({ connection, fromNs }: FaultHit, actions: readonly RecordedAction[]): boolean {
  if (connection?.from !== clientsHost) return true;
  const lacksReply = (
    { node, requests }: RecordedAction | DuplicateRequest,
    isOk: boolean,
  ): boolean =>
    node === connection.to && (requests.length === 0 ? !isOk : !requests.every(hasStatus));
  return actions.some(
    (action) =>
      fromNs <= action.toNs &&
      [action, action.copy ?? action].some((sent) => lacksReply(sent, action.outcome === 'ok')),
  );
}

/**
 * How important a fault is for the story: 3 for a lost reply to a commit, 2 for a lasting fault, 1
 * for a lost reply to a possible write, and 0 for the rest, such as a read.
 */
function weightOf({ connection, whose }: FaultHit): number {
  if (connection === undefined) return 2;
  if (connection.request === undefined || whose === 'same key') return 0;
  const kind = requestKindOf(connection.request);
  return kind === 'commit' ? 3 : Number(kind === 'write' || kind === 'other');
}

/**
 * Picks the later faults to name. Connections break hundreds of times in a run, so the next lasting
 * fault is named as well.
 */
function firstLaterFaults(later: readonly FaultHit[], outlook: LaterFaults): FaultHit[] {
  const first = later.find((faultHit) => weightOf(faultHit) > 0);
  const lasting = later.find(({ connection }) => connection === undefined);
  const ends = outlook === 'all' ? later.filter(endsProcess) : [];
  const endings = Array.from(Map.groupBy(ends, ({ family }) => family).values(), ([each]) => each);
  return [...new Set([first, lasting, ...endings])].filter((faultHit) => faultHit !== undefined);
}

function describeDuring(
  { text, connection, fromNs }: FaultHit,
  count: number,
  sentNs: number,
): string {
  if (count > 1) return `${text}, ${count === 2 ? 'twice' : `${count} times`}`;
  return connection === undefined
    ? `${text}, started ${offsetText(fromNs, sentNs)} the request`
    : text;
}

const describeLater = ({ text, fromNs }: FaultHit, endNs: number): string =>
  `${text}, ${durationText(fromNs - endNs)} later`;

/** A sentence that warns that a named lost reply may belong to another request at the same node. */
function ownershipCaveat(
  named: readonly FaultHit[],
  actions: readonly RecordedAction[],
  input: StoryInput,
): string[] {
  const [action] = actions as [RecordedAction];
  const shared = named.find(({ connection, whose }) => connection?.request !== undefined && !whose);
  if (shared === undefined || actions.length > 1) return [];
  const others = othersInFlight(action, shared.fromNs, input.history);
  if (others === 0) return [];
  const were = others === 1 ? '1 other request was' : `${others} other requests were`;
  return [`${were} in flight at ${action.node} then, so the reply may have been another's.`];
}
