/**
 * Records the calls that clients and nodes make for some actions during a simulated run.
 *
 * A call belongs to the action in whose async context it is written. A pool breaks that rule: it
 * writes a waiting query in the context of the action that has just released a connection. The
 * reply corrects this, because it settles a promise that the right action has created.
 */
import { promiseHooks } from 'node:v8';
import { present } from '../../../core/data/present.ts';
import type { ActionCall } from '../../../core/model/simulated-record.ts';
import type { Statement } from '../../../core/findings/statements.ts';
import { causes, notePlace, type Tracer } from './cause.ts';
import type { Owner, TracedCall } from './conversation.ts';
import { relevantStatements } from './relevant-statements.ts';

/** `run` makes the simulation. It passes the simulation's clock to `useClock` before it starts. */
export async function traceCalls<T>(
  actions: readonly number[],
  run: (useClock: (nowNs: () => number) => void) => Promise<T>,
): Promise<{ readonly result: T; readonly calls: ActionCall[]; readonly statements: Statement[] }> {
  const wanted = new Set(actions);
  const tracer: Tracer = {
    wanted,
    nowNs: () => 0,
    calls: new Set(),
    conversations: new Map(),
    promises: 0,
    statements: [],
    connections: 0,
  };
  using _ = watchPromises(tracer);
  const result = await causes.run({ tracer }, () => run((nowNs) => void (tracer.nowNs = nowNs)));
  const calls = [...tracer.calls].filter(({ action }) => wanted.has(action!)).map(recordOf);
  return {
    result,
    calls: calls.toSorted((a, b) => a.sentNs - b.sentNs),
    statements: relevantStatements(tracer),
  };
}

const ownersMax = 64;

function watchPromises(tracer: Tracer): Disposable {
  const owners = new WeakMap<object, Owner & { readonly number: number }>();
  const stop = promiseHooks.createHook({
    init(promise) {
      if (causes.getStore()?.tracer !== tracer) return;
      const { action, place } = notePlace()!;
      if (action !== undefined) owners.set(promise, { action, place, number: ++tracer.promises });
    },
    // The last promise decides: a pool hands its connection on before it passes on the result.
    settled(promise) {
      const owner = owners.get(promise);
      const { call, atNs } = causes.getStore()?.handling ?? {};
      if (owner === undefined || call === undefined) return;
      if (atNs !== tracer.nowNs() || owner.number > call.promises) return;
      if ((call.owners ??= []).length < ownersMax) call.owners.push(owner);
      if (owner.action !== call.action || !call.isPlaceSure) call.place = owner.place;
      call.action = owner.action;
      if (tracer.wanted.has(owner.action)) tracer.calls.add(call);
    },
  }) as () => void;
  return { [Symbol.dispose]: stop };
}

function recordOf(call: TracedCall): ActionCall {
  const { action, from, to, place, sentNs, arrivedNs, answeredNs, end, endedNs } = call;
  const { request, reply } = call;
  const known = present({ place, arrivedNs, answeredNs, reply, endedNs });
  return { action: action!, from, to, request, sentNs, end, ...known };
}
