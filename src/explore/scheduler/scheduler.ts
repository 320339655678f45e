/** The controller's side of the gate: sends the requests, and asks the databases about locks. */
import { setTimeout } from 'node:timers/promises';
import { environmentError } from '../../core/errors.ts';
import type { Reply } from '../../core/model/explore.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { Links } from '../../core/seams/runtime.ts';
import type { Scheduler, Sender, State } from '../seams.ts';

/** A longer wait in the relay would delay Ctrl-C. */
const callMsMax = 200;

export function openScheduler(
  cluster: { readonly links: Pick<Links, 'gate'>; readonly topology: Pick<Topology, 'roles'> },
  state: Pick<State, 'isBlocked' | 'nodes'>,
  { originNs, signal }: { readonly originNs: number; readonly signal: AbortSignal },
): Scheduler {
  if (cluster.links.scheduler === undefined)
    throw environmentError('cannot explore: the relay on the links did not start');
  const { scheduler: gate } = cluster.links;
  const spared = new Set<string>(
    cluster.topology.roles.flatMap((role) => (role.faults || role.linkFaults ? [] : role.nodes)),
  );

  async function wait(msMax: number, call: (ms: number) => Promise<boolean>): Promise<void> {
    for (let leftMs = msMax; leftMs > 0; leftMs -= callMsMax) {
      signal.throwIfAborted();
      if (await call(Math.min(leftMs, callMsMax))) return;
    }
  }

  async function send(sender: Sender): Promise<Reply> {
    try {
      return await sender.send();
    } finally {
      await gate.responded(sender.actor);
    }
  }

  async function runRace(startSecond: () => void): Promise<void> {
    for (let blocked: string[] = []; ;) {
      signal.throwIfAborted();
      const { isSecondDue, isOver, queries } = await gate.advance(blocked);
      if (isSecondDue) startSecond();
      if (isOver) return;
      blocked = [];
      for (const { statement, node, session } of queries)
        if (state.nodes.includes(node) && (await state.isBlocked(node, session)))
          blocked.push(statement);
    }
  }

  return {
    async learnBackground(ms) {
      await gate.learn(true);
      await setTimeout(ms, undefined, { signal }).catch(() => signal.throwIfAborted());
      await gate.learn(false);
    },
    begin: (disturbance) => gate.begin(originNs, disturbance ?? null),
    async send(senders) {
      const requests = senders.map(({ actor, node, usualMs }) => ({ actor, node, usualMs }));
      const first = await gate.announce(requests);
      if (first === null) return Promise.all(senders.map(send));
      const second = Promise.withResolvers<void>();
      const replies = senders.map((each) =>
        each.actor === first ? send(each) : second.promise.then(() => send(each)),
      );
      return (await Promise.all([Promise.all(replies), runRace(second.resolve)]))[0];
    },
    quiet: (ms, msMax) => wait(msMax, (callMs) => gate.awaitQuiet(ms, callMs)),
    async end(patienceMs) {
      await wait(patienceMs, (callMs) => gate.awaitTransactions(callMs));
      const traffic = await gate.end();
      for (const each of traffic.statements)
        if (spared.has(each.from) || spared.has(each.to)) Object.assign(each, { isSpared: true });
      return traffic;
    },
  };
}
