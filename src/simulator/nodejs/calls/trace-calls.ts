/**
 * Records the exchanges (requests with their replies) of a simulated run. Each is attributed to an
 * action, which is one numbered operation of the test's clients.
 *
 * A request belongs to the action in whose async context it is written. A connection pool breaks
 * this rule: it writes a waiting query in the context of the action that has just released a
 * connection. The reply corrects that, because it settles a promise that the right action created.
 */
import { promiseHooks } from 'node:v8';
import { present } from '../../../core/data/present.ts';
import type { Exchange, UnreadLink } from '../../../core/model/exchange.ts';
import { causes, captureFrames, type Tracer } from './cause.ts';
import type { TracedCall, CallOwner } from './conversation.ts';
import { ApplicationFrames } from './frames.ts';

interface Traced<T> {
  readonly result: T;
  /** Not redacted. */
  readonly exchanges: readonly Exchange[];
  /** The links with traffic that dsp could not parse. */
  readonly unread: readonly UnreadLink[];
  /** The actions that have stack frames: the requested ones, and the first ones of the run. */
  readonly withFrames: ReadonlySet<number>;
}

/**
 * The budget of stack captures for actions that were not requested. It costs about a second, which
 * is cheaper than replaying the run again when their frames turn out to be needed.
 */
const spareStacks = 50_000;

/**
 * Calls `run` with tracing turned on. `run` must pass the simulation's clock to `useClock` before
 * it starts. `actionsWithFrames` lists the actions whose stack frames are needed.
 */
export async function traceCalls<T>(
  actionsWithFrames: readonly number[],
  run: (useClock: (nowNs: () => number) => void) => Promise<T>,
): Promise<Traced<T>> {
  const tracer: Tracer = {
    wanted: new Set(actionsWithFrames),
    spareStacks,
    frames: new ApplicationFrames(),
    nowNs: () => 0,
    calls: [],
    unread: [],
    conversations: new Map(),
    promises: 0,
    connections: 0,
  };
  using _ = watchPromises(tracer);
  const result = await causes.run({ tracer }, () => run((nowNs) => void (tracer.nowNs = nowNs)));
  return {
    result,
    exchanges: tracer.calls.map(exchangeOf),
    unread: tracer.unread,
    withFrames: tracer.wanted,
  };
}

/**
 * Records which action creates each promise. When a promise settles while a reply is being handled,
 * its owner is added to `reply.settled`, from which `ownerOf` finds the call's action.
 */
function watchPromises(tracer: Tracer): Disposable {
  const owners = new WeakMap<object, CallOwner & { readonly number: number }>();
  const stop = promiseHooks.createHook({
    init(promise) {
      if (causes.getStore()?.tracer !== tracer) return;
      const { action, frames } = captureFrames()!;
      owners.set(promise, { action, frames, number: ++tracer.promises });
    },
    settled(promise) {
      const reply = causes.getStore()?.handling;
      // The async context outlives the handling of the reply, so only the moment of the read
      // counts.
      if (reply === undefined || reply.readNs !== tracer.nowNs()) return;
      const owner = owners.get(promise);
      // Only a promise that existed when the request was sent can have been waiting for the reply.
      if (owner && owner.number <= reply.calls.at(-1)!.promises) reply.settled.push(owner);
    },
  }) as () => void;
  return { [Symbol.dispose]: stop };
}

/** Builds the final record of a call: its exchange, any injected error, its action and frames. */
function exchangeOf(call: TracedCall): Exchange {
  const { exchange, writer, tapped } = call;
  if (tapped?.injectedBy !== undefined) {
    const { injectedBy, replacedStatus, result, isError, isReplyLost } = tapped;
    // The sender does not read the rest of a response that was replaced.
    if (replacedStatus !== undefined && !isReplyLost) delete exchange.isReplyLost;
    const endedNs = exchange.endedNs ?? tapped.endedNs;
    Object.assign(exchange, present({ injectedBy, replacedStatus, result, isError, endedNs }));
  }
  const { action, frames } = ownerOf(call) ?? writer;
  // The writer's frames are kept if the writer had the right action, and they either come from the
  // stack of the write itself or are the only ones.
  const keepsWriterFrames = action === writer.action && (writer.isOnStack || frames === undefined);
  return {
    ...present({ action, frames: keepsWriterFrames ? writer.frames : frames }),
    ...exchange,
  };
}

/**
 * Finds a call's owner from the promises that its reply settled. A driver that batches the commands
 * of several actions settles one promise per command, in order. Otherwise the last promise decides,
 * because a pool hands its connection on before it delivers the result.
 */
function ownerOf(call: TracedCall): CallOwner | undefined {
  const { calls = [], settled = [] } = call.reply ?? {};
  if (settled.length === calls.length) return settled[calls.indexOf(call)];
  // Without one promise per call, the owner is known only if all calls came from one write.
  return calls[0]!.writer === calls.at(-1)!.writer ? settled.at(-1) : undefined;
}
