/**
 * Reads the wire log and attributes its statements to actions. It handles one period at a time, so
 * that memory stays bounded.
 */
import { marksIn } from '../../../core/history/entry-columns.ts';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import { actionMarks } from '../../../core/model/action-marks.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { isKeyValue, isServiceCall } from '../../../wire/protocols/registry.ts';
import { nsPerSecond } from '../../../core/time.ts';
import type { StoryInput } from '../../../judge/stories/story-input.ts';
import { attribute } from './attribution.ts';
import { hasIdInText, namesRowOf } from './row-names.ts';
import { type LoggedStatement, statementsOf } from './statement.ts';
import { hasValue, valuesOf } from './values.ts';

export interface AttributedTraffic {
  /** All statements of the period, in the order of their arrival. */
  readonly all: readonly LoggedStatement[];
  readonly actions: ReadonlyMap<number, PerformedAction>;
  /** The HTTP requests of an action's client. */
  requestsOf(id: number): readonly LoggedStatement[];
  /** The statements that nodes sent to serve an action. */
  statementsOf(id: number): readonly LoggedStatement[];
  /** The first few background transactions, such as a worker's, that write its id or its row. */
  mentionsOf(id: number): readonly LoggedStatement[];
}

export const periodNs = 60 * nsPerSecond;
/** Margins around a period. A queue may give a stalled job to another worker after 30 s. */
const beforeNs = 10 * nsPerSecond;
const afterNs = 45 * nsPerSecond;
const mentionsMax = 12;
/** A word that this many statements before an action lack is taken for new. */
const earlierMax = 2000;

/** Returns a function that loads the traffic around a time. Without a log, that is empty. */
export function trafficReader(
  { wire, history }: StoryInput,
  performed: readonly PerformedAction[],
): (atNs: number) => AttributedTraffic {
  const startNs = performed[0]?.callNs ?? 0;
  const withOnce = actionMarks(marksIn(history), 'once').map(({ action = '' }) => action);
  let last: { period: number; traffic: AttributedTraffic } | undefined;
  return (atNs) => {
    const period = Math.floor((atNs - startNs) / periodNs);
    if (last?.period === period) return last.traffic;
    const fromNs = startNs + Math.max(0, period * periodNs - beforeNs);
    const toNs = startNs + (period + 1) * periodNs + afterNs;
    const actions = performed.filter(({ callNs }) => fromNs <= callNs && callNs <= toNs);
    const all = statementsOf(wire?.between(fromNs, toNs) ?? []);
    last = { period, traffic: trafficOf(all, actions, withOnce) };
    return last.traffic;
  };
}

/** Whether the statement is an HTTP request from a client, as opposed to one between nodes. */
export const isRequest = ({ from, protocol }: LoggedStatement): boolean =>
  from === clientsHost && isServiceCall(protocol);

const isCall = ({ protocol }: LoggedStatement): boolean => isServiceCall(protocol);

/** Whether the statement has an array of values. */
const isBatch = ({ parameters }: LoggedStatement): boolean =>
  parameters.some((parameter) => /^'\{[^:]*$/.test(parameter));

function trafficOf(
  all: readonly LoggedStatement[],
  performed: readonly PerformedAction[],
  withOnce: readonly string[],
): AttributedTraffic {
  const requests = Map.groupBy(all.filter(isRequest), ({ action }) => action);
  // Collect the names of the actions that send their id: those with a `once` check, and those whose
  // requests contain it in over 80% of the calls. For any other action, an id could only match a
  // serial number by chance.
  const sendsId = new Set(withOnce);
  for (const [name, sameName] of Map.groupBy(performed, ({ action }) => action)) {
    const sent = sameName.flatMap(
      ({ id }) => requests.get(id)?.some((each) => hasValue(valuesOf(each).sent, id)) ?? [],
    );
    if (sent.filter(Boolean).length > 0.8 * sent.length) sendsId.add(name);
  }
  attribute(all, performed, sendsId);
  const internal = all.filter((each) => !isRequest(each));
  const statements = Map.groupBy(internal, ({ action }) => action);
  const actions = new Map(performed.map((action) => [action.id, action]));
  const keys = new Set(performed.map(({ key }) => String(key)));
  const requestsOf = (id: number): readonly LoggedStatement[] => requests.get(id) ?? [];
  const ownStatements = (id: number): readonly LoggedStatement[] => statements.get(id) ?? [];
  const findMentions = (id: number): LoggedStatement[] => {
    const { action = '', callNs = 0, returnNs = 0 } = actions.get(id) ?? {};
    const earlier = internal.filter(({ arrivedNs }) => arrivedNs < callNs).slice(-earlierMax);
    const namesRow = namesRowOf([...ownStatements(id), ...requestsOf(id)], earlier);
    const hasId = (each: LoggedStatement): boolean =>
      sendsId.has(action) && hasValue(valuesOf(each).sent, id);
    // A background job on a node that also serves requests may have been attributed to one: by a
    // guess, or because its batch has that request's id too.
    const isMisattributed = (each: LoggedStatement): boolean =>
      each.arrivedNs > returnNs &&
      !keys.has(String(id)) &&
      (isBatch(each) ||
        (each.isGuess === true && (isCall(each) || hasValue(valuesOf(each).rows, id))));
    const isAbout = (each: LoggedStatement): boolean =>
      hasId(each)
        ? each.action === undefined || isMisattributed(each)
        : (each.action === undefined || each.isGuess === true) &&
          (namesRow(each) || hasIdInText(each, id));
    // Skip key-value stores: queues in Redis number their jobs, and those numbers look like ids.
    const found = internal
      .filter((each) => each.action !== id && each.arrivedNs >= callNs)
      .filter((each) => each.access.kind === 'write' && !isKeyValue(each.protocol))
      .filter(isAbout);
    const transactions = [...new Set(found.map(({ transaction }) => transaction))];
    return transactions.slice(0, mentionsMax).flat();
  };
  const mentions = new Map<number, readonly LoggedStatement[]>();
  return {
    all,
    actions,
    requestsOf,
    statementsOf: ownStatements,
    mentionsOf(id) {
      if (!mentions.has(id)) mentions.set(id, findMentions(id));
      return mentions.get(id)!;
    },
  };
}
