/**
 * Records the exchanges of a simulated run, each with the action that it belongs to.
 *
 * A request belongs to the action in whose async context it is written. A connection pool breaks
 * this rule: it writes a waiting query in the context of the action that has just released a
 * connection. The reply corrects that, because it settles a promise that the right action created.
 */
import { promiseHooks } from 'node:v8';
import { present } from '../../../core/data/present.ts';
import type { Exchange, UnreadLink } from '../../../core/wire/exchange.ts';
import { causes, noteFrames, type Tracer } from './cause.ts';
import type { Call, Owner } from './conversation.ts';
import { ApplicationFrames } from './frames.ts';

interface Traced<T> {
  readonly result: T;
  /** Not redacted. */
  readonly exchanges: readonly Exchange[];
  readonly unread: readonly UnreadLink[];
  /** The actions that have stack frames: the requested ones, and the first ones of the run. */
  readonly withFrames: ReadonlySet<number>;
}

/** This many stack captures take about a second, which is cheaper than replaying the run again. */
const spareStacks = 50_000;

/** `run` passes the simulation's clock to `useClock` before it starts. */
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

function watchPromises(tracer: Tracer): Disposable {
  const owners = new WeakMap<object, Owner & { readonly number: number }>();
  const stop = promiseHooks.createHook({
    init(promise) {
      if (causes.getStore()?.tracer !== tracer) return;
      const { action, frames } = noteFrames()!;
      owners.set(promise, { action, frames, number: ++tracer.promises });
    },
    settled(promise) {
      const reply = causes.getStore()?.handling;
      if (reply === undefined || reply.readNs !== tracer.nowNs()) return;
      const owner = owners.get(promise);
      if (owner && owner.number <= reply.calls.at(-1)!.promises) reply.settled.push(owner);
    },
  }) as () => void;
  return { [Symbol.dispose]: stop };
}

function exchangeOf(call: Call): Exchange {
  const { exchange, writer, tapped } = call;
  if (tapped?.injectedBy !== undefined) {
    const { injectedBy, replacedStatus, result, isError, isReplyLost } = tapped;
    // The sender does not read the rest of a response that was replaced.
    if (replacedStatus !== undefined && !isReplyLost) delete exchange.isReplyLost;
    const endedNs = exchange.endedNs ?? tapped.endedNs;
    Object.assign(exchange, present({ injectedBy, replacedStatus, result, isError, endedNs }));
  }
  const { action, frames } = ownerOf(call) ?? writer;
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
function ownerOf(call: Call): Owner | undefined {
  const { calls = [], settled = [] } = call.reply ?? {};
  if (settled.length === calls.length) return settled[calls.indexOf(call)];
  return calls[0]!.writer === calls.at(-1)!.writer ? settled.at(-1) : undefined;
}
