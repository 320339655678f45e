/**
 * Verifies an order that an engine found, by the definition of linearizability and the model's
 * steps.
 *
 * Operations numbered below `required` must take effect. In `events`, an operation's number stands
 * for its call, and `~number` for its return.
 */
import { illegal, type Model } from './model.ts';
import { isQueue, queueReplay } from './models/queue.ts';
import type { Problem } from './problem.ts';

/**
 * Whether the order has each required operation once, none twice, each legal, and none after one
 * that was called later than it returned.
 */
export function isLinearization(
  { model, calls, size, required, events }: Problem,
  order: Int32Array,
): boolean {
  const { calledAt, returnedAt } = momentsOf(events, size);
  const seen = new Uint8Array(size);
  const isLegalNext = isQueue(model) ? queueReplay() : replayOf(model);
  let latestCall = -1;
  let missing = required;
  for (const operation of order) {
    if (seen[operation] !== 0) return false;
    seen[operation] = 1;
    if (operation < required) missing--;
    if (calledAt[operation]! > latestCall) latestCall = calledAt[operation]!;
    if (returnedAt[operation]! < latestCall) return false;
    if (!isLegalNext(calls[operation])) return false;
  }
  return missing === 0;
}

/** Returns a function that applies each next call to the model, and tells whether it was legal. */
function replayOf(model: Model): (call: unknown) => boolean {
  let state: unknown = model.initial;
  return (call) => {
    state = model.step(state, call);
    return state !== illegal;
  };
}

/** Returns the event position of each call and return. An operation without a return ends last. */
export function momentsOf(events: Int32Array, operations: number) {
  const calledAt = new Int32Array(operations);
  const returnedAt = new Int32Array(operations).fill(events.length);
  for (let position = 0; position < events.length; position++) {
    const event = events[position]!;
    if (event < 0) returnedAt[~event] = position;
    else calledAt[event] = position;
  }
  return { calledAt, returnedAt };
}
