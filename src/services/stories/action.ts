/**
 * Reads the actions that a finding is about from the history, and describes their requests. An
 * action is an operation in the user's terms, such as `deposit`, which sends HTTP requests.
 */
import { durationText } from '../../core/text/duration.ts';
import { eachEntry } from '../../core/history/entry-columns.ts';
import { type Entry, type History, isClient, type Key } from '../../core/history/entry.ts';
import { actionFindings } from '../../core/findings/sequence.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { parseRequestLine, type RequestLine } from '../../core/history/request-line.ts';
import { completionOfInvocation } from '../../judge/stories/circumstances.ts';

export interface RecordedAction {
  readonly invoke: Entry;
  readonly id: number;
  readonly key: Key;
  /** `deposit 17`. */
  readonly name: string;
  /** `client 3`. */
  readonly client: string;
  readonly node: string | undefined;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly requests: readonly Request[];
  /** The second request that the nemesis `duplicate-request` sent, if any. */
  readonly copy: DuplicateRequest | undefined;
  readonly fromNs: number;
  /** Equal to `fromNs` if it never completed. */
  readonly toNs: number;
}

export interface Request {
  /** `POST /wallets/3/deposits`. */
  readonly text: string;
  /** `201`, `reset` or `no reply`. */
  readonly result: string;
}

/** A duplicate of an action's request. */
export interface DuplicateRequest {
  /** `at once` or `afterwards`. */
  readonly when: string;
  readonly node: string | undefined;
  readonly requests: readonly Request[];
}

/** The ids of the actions that appear in the diagrams of an explained finding. */
export function shownIds({ sequence = [], interleaving }: Finding): number[] {
  const names = [...sequence.map(({ action }) => action), ...(interleaving?.columns ?? [])];
  // A name ends with its id, as in `deposit 17`.
  return [...new Set(names.flatMap((name) => / (\d+)$/.exec(name ?? '')?.[1] ?? []).map(Number))];
}

const candidatesMax = 50;
const namesSeveral = new Set(['invariant-broken', 'write-not-read', 'overwritten-under-lease']);

/** All actions that the finding names. `actionsOf` chooses among them. */
function candidatesOf({ type, entries }: Finding, history: History): RecordedAction[] {
  if (!actionFindings.has(type)) return [];
  const named = entries
    .slice(0, candidatesMax)
    .flatMap((index) => actionAt(eachEntry(history, index).next().value, history) ?? []);
  return namesSeveral.has(type) ? named : named.slice(0, 1);
}

/** The one or two actions to show, preferring an overlapping pair. Empty for other findings. */
export function actionsOf(finding: Finding, history: History): RecordedAction[] {
  const named = candidatesOf(finding, history);
  const pairs = named.flatMap((one, i) =>
    named.slice(i + 1).flatMap((other) => (overlapNs(one, other) >= 0 ? [[one, other]] : [])),
  );
  const acknowledged = pairs.find((both) => both.every(({ outcome }) => outcome === 'ok'));
  const pair = acknowledged ?? pairs[0];
  return (pair ?? named.slice(0, 2)).toSorted((a, b) => a.invoke.index - b.invoke.index);
}

/** Negative if one ended before the other began. */
export const overlapNs = (a: RecordedAction, b: RecordedAction): number =>
  Math.min(a.toNs, b.toNs) - Math.max(a.fromNs, b.fromNs);

/** The action that this entry invokes. Undefined for other entries: an action's value is its id. */
function actionAt(invoke: Entry | void, history: History): RecordedAction | undefined {
  if (invoke?.type !== 'invoke' || !isClient(invoke.process)) return undefined;
  if (typeof invoke.value !== 'number') return undefined;
  const completion = completionOfInvocation(invoke, history);
  const lines = (completion?.requests ?? []).map(parseRequestLine);
  return {
    invoke,
    id: invoke.value,
    key: invoke.key ?? '',
    name: `${invoke.f} ${invoke.value}`,
    client: `client ${invoke.process}`,
    node: completion?.node ?? invoke.node,
    outcome: completion?.type === 'ok' || completion?.type === 'fail' ? completion.type : 'info',
    requests: lines.filter(({ duplicate }) => duplicate === undefined).map(requestOf),
    copy: copyIn(lines),
    fromNs: invoke.timeNs,
    toNs: (completion ?? invoke).timeNs,
  };
}

const requestOf = ({ request, reply = '' }: RequestLine): Request => ({
  text: request,
  result: reply,
});

/** Whether the request got an HTTP response. */
export const hasStatus = ({ result }: Request): boolean => /^\d/.test(result);

function copyIn(lines: readonly RequestLine[]): DuplicateRequest | undefined {
  const copies = lines.filter(({ duplicate }) => duplicate !== undefined);
  const duplicate = copies[0]?.duplicate;
  const requests = copies.filter(({ request }) => request !== '').map(requestOf);
  return duplicate && { ...duplicate, requests };
}

export const outcomeWords = {
  ok: 'acknowledged',
  fail: 'refused',
  info: 'outcome unknown',
} as const;

const requestsMax = 3;

/** `Client 3 at api-1: POST /wallets/3/deposits → 201, acknowledged after 12 ms.` */
export function requestSentence(action: RecordedAction): string {
  const { invoke, node, outcome, fromNs, toNs } = action;
  const location = node === undefined ? '' : ` at ${node}`;
  const end = `${outcomeWords[outcome]} after ${durationText(toNs - fromNs)}`;
  return `Client ${invoke.process}${location}: ${requestsText(action.requests) || action.name}, ${end}.`;
}

/** `GET /seats/3 → 200, POST /seats/3 → 201`; empty for an action that used no HTTP. */
export function requestsText(requests: readonly Request[]): string {
  const parts = requests.slice(-requestsMax).map(({ text, result }) => `${text} → ${result}`);
  return [...(requests.length > requestsMax ? ['…'] : []), ...parts].join(', ');
}

export const copySentence = (name: string, { when, node, requests }: DuplicateRequest): string =>
  `duplicate-request sent ${name} again ${when}, to ${node}${requests.length === 0 ? '' : `: ${requestsText(requests)}`}.`;

/** How many other operations were open at the action's node at that time. */
export function othersInFlight(
  { invoke, node }: RecordedAction,
  atNs: number,
  history: History,
): number {
  // By process: the operations invoked up to `atNs`. Each is counted at its completion, which names
  // the node, so the loop continues until all have completed.
  const open = new Map<Entry['process'], Entry>();
  let count = 0;
  for (const entry of eachEntry(history)) {
    if (entry.timeNs > atNs && open.size === 0) break;
    if (!isClient(entry.process)) continue;
    if (entry.type === 'invoke') {
      if (entry.timeNs <= atNs && entry.index !== invoke.index) open.set(entry.process, entry);
    } else if (open.delete(entry.process) && entry.timeNs >= atNs && entry.node === node)
      count += 1;
  }
  return count;
}
