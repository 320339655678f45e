/**
 * The faults on the path of actions, where their calls are not known. Several requests may use a
 * link at once, so a lost reply is in doubt unless its request contains an action's id.
 */
import { durationText, offsetText } from '../../../core/text/duration.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { nsPerSecond } from '../../../core/time.ts';
import { delayStory } from '../injected-story.ts';
import type { StoryInput } from '../story-input.ts';
import { type Action, type Copy, hasStatus, othersInFlight } from './action.ts';
import { asMetBy } from './reply-owners.ts';
import {
  endsProcess,
  familyOf,
  isOn,
  kindOfWords,
  overlaps,
  pathOf,
  type Strike,
} from './strikes.ts';

export interface PathStory {
  readonly sentence: string;
  /** Those that the sentence names. */
  readonly strikes: readonly Strike[];
}

const namedMax = 2;

/** How long a node or a worker usually goes on with a request after its client has left. */
const lateNs = 2 * nsPerSecond;

/** Which faults after the actions may matter: any, or only the nearest ones that add something. */
export type Outlook = 'all' | 'near' | 'none';

export function pathStory(
  actions: readonly Action[],
  all: readonly Strike[],
  outlook: Outlook,
  input: StoryInput,
): PathStory {
  const path = new Set(actions.flatMap((action) => Array.from(pathOf(action, input))));
  const fromNs = Math.min(...actions.map((action) => action.fromNs));
  const endNs = Math.max(...actions.map((action) => action.toNs));
  const onPath = all
    .filter((strike) => isOn(strike, path) && mayBeOwn(strike, actions))
    .flatMap((strike) => asMetBy(strike, actions) ?? []);
  const during = onPath.filter((strike) => overlaps(strike, fromNs, endNs));
  const alike = Map.groupBy(during, ({ text }) => text);
  const named = Array.from(alike.values(), ([first]) => first!)
    .toSorted((a, b) => weightOf(b) - weightOf(a))
    .slice(0, namedMax)
    .toSorted((a, b) => a.fromNs - b.fromNs);
  const matters = (later: Strike): boolean =>
    outlook === 'all' ||
    (outlook === 'near' &&
      (during.length === 0 || (later.fromNs < endNs + lateNs && !alike.has(later.text))));
  const after = firstOf(
    onPath.filter((strike) => strike.fromNs > endNs && matters(strike)),
    outlook,
  );
  const texts = named.map((each) => timed(each, alike.get(each.text)!.length, fromNs));
  const [it, its] = actions.length === 1 ? ['it', 'its'] : ['they', 'their'];
  const more = alike.size > named.length ? `; ${during.length} faults in all` : '';
  const delays = input.injected === undefined ? [] : delayStory(input.injected);
  const sentences = [
    named.length === 0
      ? `No ${delays.length > 0 || actions.some(({ copy }) => copy !== undefined) ? 'other ' : ''}fault struck ${its} path while ${it} ran.`
      : `On ${its} path while ${it} ran: ${texts.join('; ')}${more}.`,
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
function weightOf({ connection, whose }: Strike): number {
  if (connection === undefined) return 2;
  if (connection.request === undefined || whose === 'same key') return 0;
  const kind = kindOfWords(connection.request);
  return kind === 'commit' ? 3 : Number(kind === 'write' || kind === 'other');
}

/** Connections break hundreds of times in a run, which must not hide the next fault of a node. */
function firstOf(later: readonly Strike[], outlook: Outlook): Strike[] {
  const first = later.find((strike) => weightOf(strike) > 0);
  const lasting = later.find(({ connection }) => connection === undefined);
  const ends = outlook === 'all' ? later.filter(endsProcess) : [];
  const endings = Array.from(Map.groupBy(ends, familyOf).values(), ([each]) => each);
  return [...new Set([first, lasting, ...endings])].filter((strike) => strike !== undefined);
}

function timed({ text, connection, fromNs }: Strike, count: number, sentNs: number): string {
  if (count > 1) return `${text}, ${count === 2 ? 'twice' : `${count} times`}`;
  return connection === undefined
    ? `${text}, started ${offsetText(fromNs, sentNs)} the request`
    : text;
}

const afterwards = ({ text, fromNs }: Strike, endNs: number): string =>
  `${text}, ${durationText(fromNs - endNs)} later`;

function doubtAbout(
  named: readonly Strike[],
  actions: readonly Action[],
  input: StoryInput,
): string[] {
  const [action] = actions as [Action];
  const shared = named.find(({ connection, whose }) => connection?.request !== undefined && !whose);
  if (shared === undefined || actions.length > 1) return [];
  const others = othersInFlight(action, shared.fromNs, input.history);
  if (others === 0) return [];
  const were = others === 1 ? '1 other request was' : `${others} other requests were`;
  return [`${were} in flight at ${action.node} then, so the reply may have been another's.`];
}
