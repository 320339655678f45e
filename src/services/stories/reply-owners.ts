/**
 * Finds the action (an operation in the user's terms, such as `deposit 17`) whose reply was lost.
 * The wire log of recorded statements may name it. Otherwise a request belongs to an action if it
 * contains the action's id, and that action was running at one end of the connection or ended
 * recently. A `FaultHit` is one occurrence of a fault.
 */
import type { Key } from '../../core/history/entry.ts';
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { FaultHit } from './fault-hits.ts';
import type { LoggedStatement } from './wire/statement.ts';
import { valuesOf } from './wire/values.ts';
import { faultHitAt } from './wire/wire-story.ts';

/**
 * How long a worker may take to get to an action. A match with an older id may be a coincidence.
 */
const backlogNs = 10 * nsPerSecond;

/**
 * Adds `owners` to each fault that broke a connection: the actions that the lost reply may be for.
 */
export function withOwners(
  faultHits: readonly FaultHit[],
  actions: readonly PerformedAction[],
  statements: readonly LoggedStatement[],
): FaultHit[] {
  const lost = statements.filter(({ isReplyLost }) => isReplyLost);
  const statementByFault = new Map(lost.map((each) => [faultHitAt(each, faultHits), each]));
  const byId = new Map(actions.map((action) => [action.id, action]));
  const keys = new Set(actions.map(({ key }) => Number(key)));
  const addOwners = (faultHit: FaultHit): FaultHit => {
    const { connection, fromNs } = faultHit;
    if (connection === undefined) return faultHit;
    // First choice: the wire log knows the statement's action for certain.
    const { action, isGuess, transaction = [] } = statementByFault.get(faultHit) ?? {};
    const owner = isGuess ? undefined : byId.get(action!);
    if (owner !== undefined) return { ...faultHit, connection: { ...connection, owners: [owner] } };
    // Otherwise every number that the request or its transaction sent may be an action's id.
    const sent = isGuess ? [] : transaction.flatMap((each) => valuesOf(each).sent);
    const { from, to } = connection;
    const named = sent.flatMap(([, value]) => byId.get(Number(value)) ?? []);
    const running = named.filter(
      ({ node, callNs, returnNs }) =>
        (node === from || node === to) && callNs <= fromNs && fromNs <= returnNs,
    );
    // A worker may handle an action after its end. A number that is also a key proves too little.
    const ended = named.filter(
      ({ id, returnNs }) => !keys.has(id) && returnNs < fromNs && fromNs < returnNs + backlogNs,
    );
    return { ...faultHit, connection: { ...connection, owners: [...running, ...ended] } };
  };
  return faultHits.map(addOwners);
}

export interface Identified {
  readonly id: number;
  readonly key: Key;
}

/**
 * Returns the fault from the point of view of these actions, or undefined if it does not concern
 * them. The lost reply of another action concerns them only if that action is running on the same
 * key, because its retry may overwrite what they wrote.
 */
export function faultAsSeenBy(
  faultHit: FaultHit,
  actions: readonly Identified[],
): FaultHit | undefined {
  const { connection, name } = faultHit;
  if (connection?.owners === undefined) return faultHit;
  const { owners, request } = connection;
  if (owners.some((owner) => actions.some(({ id }) => id === owner.id)))
    return { ...faultHit, whose: 'own' };
  if (owners.length === 0) return faultHit;
  const rival = owners.find(
    (owner) => faultHit.fromNs <= owner.returnNs && actions.some(({ key }) => key === owner.key),
  );
  if (rival === undefined) return undefined;
  const text = `${rival.action} ${rival.id}, on the same key, lost the reply to ${request} (${name})`;
  return { ...faultHit, text, whose: 'same key' };
}
