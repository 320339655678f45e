/**
 * Lists the faults of a run that may have affected an action, in one form: those of nemeses, single
 * lost replies, restarts and failpoints, and the simulator's connection resets.
 */
import { type FaultImpact, faultImpactsIn } from '../../../checkers/availability/disturbances.ts';
import { type Firing, firingsIn } from '../../core/model/assertions.ts';
import { marksIn } from '../../core/history/entry-columns.ts';
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import { clientsHost, hostsInName } from '../../core/model/ids.ts';
import { lostRepliesIn, type LostReply } from '../../core/faults/lost-replies.ts';
import { present } from '../../core/data/present.ts';
import { type RecordedShutdown, shutdownsIn } from '../../core/faults/restarts.ts';
import type { InjectedReset } from '../../core/model/simulated-record.ts';
import { nsPerMs } from '../../core/time.ts';
import { type Access, accessOf } from '../../wire/access.ts';
import { faultInWords } from '../../judge/stories/circumstances.ts';
import { resetText } from '../../judge/stories/injected-story.ts';
import type { StoryInput } from '../../judge/stories/story-input.ts';
import type { RecordedAction } from './action.ts';

/** One occurrence of a fault. For an instant, such as a lost reply, both times are equal. */
export interface FaultHit {
  readonly fromNs: number;
  readonly toNs: number;
  /** `kill of db`, or `the reply to COMMIT was lost (lost-reply api-1 → db)`. */
  readonly text: string;
  /** `kill of db`, or `lost-reply api-1 → db`. */
  readonly name: string;
  /** Its nemesis, or `reset` for the simulator's own fault. */
  readonly family: string;
  /**
   * The affected nodes (`n1`) and links (`n1→n2`). Undefined if they are unknown, and for a fault
   * of one connection.
   */
  readonly touched: ReadonlySet<string> | undefined;
  /** Set for a fault of one connection. Its `request`, if any, is known to have lost its reply. */
  readonly connection?: Connection;
  /** How a lost reply is related to the story's action, if that is known. */
  readonly whose?: 'own' | 'same key';
}

interface Connection extends Pick<LostReply, 'from' | 'to' | 'request'> {
  /** The actions whose ids the request contains. */
  readonly owners?: readonly PerformedAction[];
}

/** All faults of the run, sorted by their start. */
export function faultHitsIn({ history, nodes, injected }: StoryInput): FaultHit[] {
  const marks = marksIn(history);
  const lost = lostRepliesIn(marks).map((reply) => ofLostReply(reply, history.header.originNs));
  const resets = (injected?.resets ?? []).map(ofReset);
  const restarts = shutdownsIn(marks).map((each) => ofShutdown(each, history.header.originNs));
  const firings = firingsIn(marks).map((each) => ofFiring(each, history.header.originNs));
  // The other faults of nemeses, without those that hit nothing (`miss`).
  const faults = faultImpactsIn(marks, nodes)
    .filter((fault) => fault.source?.miss === undefined && !isReportedInDetail(fault))
    .map((fault) => {
      const name = nameOf(fault, nodes);
      const { family, fromNs, toNs, touched } = fault;
      return { family, fromNs, toNs, touched, name, text: name };
    });
  return [...lost, ...resets, ...restarts, ...firings, ...faults].toSorted(
    (a, b) => a.fromNs - b.fromNs,
  );
}

function ofLostReply(
  { atNs, from, to, request = 'a request' }: LostReply,
  originNs: number,
): FaultHit {
  const name = `lost-reply ${from} → ${to}`;
  const text = `the reply to ${request} was lost (${name})`;
  return {
    ...instant(atNs - originNs),
    family: 'lost-reply',
    name,
    text,
    connection: { from, to, request },
  };
}

function ofReset(reset: InjectedReset): FaultHit {
  const { atNs, from, to, unanswered: request } = reset;
  return {
    ...instant(atNs),
    family: 'reset',
    name: `the simulator reset the connection ${from} → ${to}`,
    text: `the simulator reset ${resetText(reset)}`,
    connection: { from, to, ...present({ request }) },
  };
}

function ofFiring({ name: failpoint, node, atNs }: Firing, originNs: number): FaultHit {
  const name = `failpoint ${failpoint} in ${node}`;
  return {
    ...instant(atNs - originNs),
    family: 'failpoint',
    name,
    text: name,
    touched: new Set([node]),
  };
}

/** A rolling restart stops one node after the other, so each shutdown has its own time. */
function ofShutdown(
  { node, signal, atNs, tookMs, endedBy }: RecordedShutdown,
  originNs: number,
): FaultHit {
  const name = `restart of ${node} (${signal}${endedBy === 'grace-period' ? ', then SIGKILL' : ''})`;
  const fromNs = atNs - originNs;
  return {
    family: 'restart',
    fromNs,
    toNs: fromNs + tookMs * nsPerMs,
    name,
    text: name,
    touched: new Set([node]),
  };
}

const instant = (atNs: number) => ({ fromNs: atNs, toNs: atNs, touched: undefined });

/**
 * Whether the fault is left out as a whole, because its single hits are listed or a story has them
 * anyway: duplicates, lost replies, failpoints and restarts. The hits of lost replies and
 * failpoints are recorded only if the fault has ended.
 */
const isReportedInDetail = ({ family, toNs, touched }: FaultImpact): boolean =>
  family === 'duplicate-request' ||
  ((family === 'lost-reply' || family === 'failpoint') && toNs < Infinity) ||
  (family === 'restart' && touched !== undefined);

function nameOf(fault: FaultImpact, nodes: readonly string[]): string {
  const targets = nodes.filter((node) => fault.touched?.has(node));
  if (targets.length === 0 || fault.family === 'partition') return faultInWords(fault, nodes);
  return `${fault.family} of ${targets.join(' ')}`;
}

/**
 * The nodes that may work for an action: its own node, that of its duplicate (`copy`), and all
 * nodes of other roles. Without roles, or with replicas, any node may work for any other.
 */
export function hostsOnPath(
  { node, copy }: Pick<RecordedAction, 'node' | 'copy'>,
  { topology, nodes }: StoryInput,
): Set<string> {
  const role = topology?.roles.find((each) => each.nodes.some((id) => id === node));
  if (role === undefined || role.replicated === true) return new Set(nodes);
  return new Set(
    nodes.filter((each) => each === node || each === copy?.node || !role.nodes.includes(each)),
  );
}

/** Whether the fault hit one of these hosts, or a link between two of them. */
export function isOn({ connection, touched }: FaultHit, path: ReadonlySet<string>): boolean {
  const isOnPath = (host: string): boolean => host === clientsHost || path.has(host);
  if (connection !== undefined) return isOnPath(connection.from) && isOnPath(connection.to);
  return touched === undefined || [...touched].some((each) => hostsInName(each).every(isOnPath));
}

export const overlaps = (faultHit: FaultHit, fromNs: number, toNs: number): boolean =>
  faultHit.fromNs <= toNs && faultHit.toNs >= fromNs;

/** Whether the fault ends a process, which loses its memory and its unfinished work. */
export const endsProcess = ({ family }: FaultHit): boolean =>
  ['kill', 'restart', 'power-loss', 'vanish'].includes(family);

/**
 * Classifies a request by its summary, such as `COMMIT`. Logins, `PREPARE` and `a request` (bytes
 * that could not be parsed) count as `session`, which means that they only set up a connection.
 */
export const requestKindOf = (request: string): Access['kind'] =>
  /^(a request|login|PREPARE)\b/.test(request) ? 'session' : accessOf(undefined, request).kind;
