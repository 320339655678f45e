/**
 * Runs an action from start to end, without pausing it. An exploration does that with read-only
 * actions, and with actions that do not use `http`, which count as a single request.
 */
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import type { Reply } from '../../../core/model/explore.ts';
import type { PausedAction } from '../../../core/seams/requests.ts';
import { type ActionScope, ActionExecution, isolated, unfinished } from './execution.ts';
import { replyOfWhole } from './reply.ts';

export async function runWhole(scope: ActionScope, timeoutMs: number): Promise<ActionExecution> {
  using execution = new ActionExecution(scope);
  await execution.reaches(Infinity, timeoutMs);
  // After an unknown outcome the session may still be busy, so the next call gets a new one.
  if (execution.performed().outcome === 'info') scope.sessions.close(scope.call);
  execution.throwIfBuggy();
  return execution;
}

/** Presents the whole action as one request. Each `send` calls the action again. */
export function wholeAction(scope: ActionScope): PausedAction {
  const { call } = scope;
  const performed = new WeakMap<object, PerformedAction>();
  let finalReply: Reply | undefined;
  const perform = async (actionScope: ActionScope, timeoutMs: number): Promise<Reply> => {
    const execution = await runWhole(actionScope, timeoutMs);
    const full = replyOfWhole(execution);
    const reply = call.isTentative ? { outcome: full.outcome, status: full.status } : full;
    performed.set(reply, execution.performed());
    return reply;
  };
  return {
    get line() {
      return finalReply === undefined ? call.action : undefined;
    },
    isRead: false,
    send: (timeoutMs, node = call.node) =>
      perform({ ...isolated(scope), call: { ...call, node } }, timeoutMs),
    advance: async (timeoutMs) => (finalReply = await perform(scope, timeoutMs)),
    performed: (reply = finalReply) => (reply && performed.get(reply)) ?? unfinished(scope),
  };
}
