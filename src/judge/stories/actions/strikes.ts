/** The faults of a run that may concern an action, from nemeses and the simulator. */
import {
  type Disturbance,
  disturbancesIn,
} from '../../../../checkers/availability/disturbances.ts';
import { type Firing, firingsIn } from '../../../core/model/assertions.ts';
import { marksIn } from '../../../core/history/entry-columns.ts';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { lostRepliesIn, type LostReply } from '../../../core/faults/lost-replies.ts';
import { present } from '../../../core/data/present.ts';
import { type RecordedShutdown, shutdownsIn } from '../../../core/faults/restarts.ts';
import type { InjectedReset } from '../../../core/model/simulated-record.ts';
import { nsPerMs } from '../../../core/time.ts';
import { type Access, accessOf } from '../../../core/wire/access.ts';
import { faultInWords } from '../circumstances.ts';
import { resetText } from '../injected-story.ts';
import type { StoryInput } from '../story-input.ts';
import type { Action } from './action.ts';

export interface Strike {
  readonly fromNs: number;
  readonly toNs: number;
  /** `kill of db`, or `the reply to COMMIT was lost (lost-reply api-1 → db)`. */
  readonly text: string;
  /** `kill of db`, or `lost-reply api-1 → db`. */
  readonly name: string;
  /** Nodes and links, as in `Disturbance`. */
  readonly touched: ReadonlySet<string> | undefined;
  /** For a fault of one connection. `request` is known to have lost its reply. */
  readonly connection?: Connection;
  /** How a lost reply is related to the story's action, if that is known. */
  readonly whose?: 'own' | 'same key';
}

interface Connection extends Pick<LostReply, 'from' | 'to' | 'request' | 'numbers'> {
  /** The actions whose ids the request contains. */
  readonly owners?: readonly PerformedAction[];
}

/** In the order of their starts. */
export function strikesIn({ history, nodes, injected }: StoryInput): Strike[] {
  const marks = marksIn(history);
  const lost = lostRepliesIn(marks).map((reply) => ofLostReply(reply, history.header.originNs));
  const resets = (injected?.resets ?? []).map(ofReset);
  const restarts = shutdownsIn(marks).map((each) => ofShutdown(each, history.header.originNs));
  const firings = firingsIn(marks).map((each) => ofFiring(each, history.header.originNs));
  const faults = disturbancesIn(marks, nodes)
    .filter((fault) => fault.source?.miss === undefined && !isToldOtherwise(fault))
    .map((fault) => {
      const name = nameOf(fault, nodes);
      return { fromNs: fault.fromNs, toNs: fault.toNs, touched: fault.touched, name, text: name };
    });
  return [...lost, ...resets, ...restarts, ...firings, ...faults].toSorted(
    (a, b) => a.fromNs - b.fromNs,
  );
}

function ofLostReply(
  { atNs, from, to, request = 'a request', numbers }: LostReply,
  originNs: number,
): Strike {
  const name = `lost-reply ${from} → ${to}`;
  const text = `the reply to ${request} was lost (${name})`;
  return {
    ...moment(atNs - originNs),
    name,
    text,
    connection: { from, to, request, ...present({ numbers }) },
  };
}

function ofReset(reset: InjectedReset): Strike {
  const { atNs, from, to, unanswered: request } = reset;
  return {
    ...moment(atNs),
    name: `the simulator reset the connection ${from} → ${to}`,
    text: `the simulator reset ${resetText(reset)}`,
    connection: { from, to, ...present({ request }) },
  };
}

function ofFiring({ name: failpoint, node, atNs }: Firing, originNs: number): Strike {
  const name = `failpoint ${failpoint} in ${node}`;
  return { ...moment(atNs - originNs), name, text: name, touched: new Set([node]) };
}

/** A roll restarts one node after the other, so each has a time of its own. */
function ofShutdown(
  { node, signal, atNs, tookMs, endedBy }: RecordedShutdown,
  originNs: number,
): Strike {
  const name = `restart of ${node} (${signal}${endedBy === 'grace-period' ? ', then SIGKILL' : ''})`;
  const fromNs = atNs - originNs;
  return { fromNs, toNs: fromNs + tookMs * nsPerMs, name, text: name, touched: new Set([node]) };
}

const moment = (atNs: number) => ({ fromNs: atNs, toNs: atNs, touched: undefined });

/** Their single hits are recorded, if the fault came to its end. */
const isToldOtherwise = ({ what, toNs, touched }: Disturbance): boolean =>
  what.startsWith('duplicate-request') ||
  (/^(lost-reply|failpoint)/.test(what) && toNs < Infinity) ||
  (what.startsWith('restart') && touched !== undefined);

function nameOf(fault: Disturbance, nodes: readonly string[]): string {
  const targets = nodes.filter((node) => fault.touched?.has(node));
  if (targets.length === 0 || fault.what.startsWith('partition')) return faultInWords(fault, nodes);
  return `${fault.what.split(' ', 1)[0]} of ${targets.join(' ')}`;
}

/** The action's node and the roles behind it. Without roles, any node may work for any other. */
export function pathOf(
  { node, copy }: Pick<Action, 'node' | 'copy'>,
  { topology, nodes }: StoryInput,
): Set<string> {
  const own = topology?.roles.find((role) => role.nodes.some((each) => each === node));
  if (own === undefined || own.replicated === true) return new Set(nodes);
  return new Set(
    nodes.filter((each) => each === node || each === copy?.node || !own.nodes.includes(each)),
  );
}

/** Whether it struck one of these hosts, or a link between two of them. */
export function isOn({ connection, touched }: Strike, path: ReadonlySet<string>): boolean {
  const isOnPath = (host: string): boolean => host === clientsHost || path.has(host);
  if (connection !== undefined) return isOnPath(connection.from) && isOnPath(connection.to);
  return touched === undefined || [...touched].some((each) => each.split('→').every(isOnPath));
}

export const overlaps = (strike: Strike, fromNs: number, toNs: number): boolean =>
  strike.fromNs <= toNs && strike.toNs >= fromNs;

/** What a process held in memory, or had not finished, is gone after these. */
export const endsProcess = ({ name }: Strike): boolean =>
  /^(kill|restart|power-loss|vanish) /.test(name);

/** What a request that lost its reply does. `a request` stands for bytes without a text. */
export const kindOfWords = (request: string): Access['kind'] =>
  /^(a request|login|PREPARE)\b/.test(request) ? 'session' : accessOf(undefined, request).kind;

export const familyOf = ({ name }: Strike): string => name.split(' ', 1)[0]!;
