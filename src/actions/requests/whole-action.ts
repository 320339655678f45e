/** Runs an action without stops. One that does not use `http` counts as a single request. */
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import type { Reply } from '../../core/model/explore.ts';
import type { PausedAction } from '../../core/seams/requests.ts';
import { type ActionScope, Execution, isolated, unfinished } from './execution.ts';
import { replyOfWhole } from './reply.ts';

export async function runWhole(scope: ActionScope, timeoutMs: number): Promise<Execution> {
  using execution = new Execution(scope);
  await execution.reaches(Infinity, timeoutMs);
  if (execution.performed().outcome === 'info') scope.sessions.close(scope.call);
  execution.throwIfBuggy();
  return execution;
}

export function wholeAction(scope: ActionScope): PausedAction {
  const { call } = scope;
  const performed = new WeakMap<object, PerformedAction>();
  let final: Reply | undefined;
  const perform = async (given: ActionScope, timeoutMs: number): Promise<Reply> => {
    const execution = await runWhole(given, timeoutMs);
    const reply = replyOfWhole(execution);
    performed.set(reply, execution.performed());
    return reply;
  };
  return {
    get line() {
      return final === undefined ? call.action : undefined;
    },
    isRead: false,
    send: (timeoutMs, node = call.node) =>
      perform({ ...isolated(scope), call: { ...call, node } }, timeoutMs),
    advance: async (timeoutMs) => (final = await perform(scope, timeoutMs)),
    performed: (reply = final) => (reply && performed.get(reply)) ?? unfinished(scope),
  };
}
