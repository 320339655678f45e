/** Traces gossip from outside its parts, so that a part that breaks a guarantee cannot hide it. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';
import type { Gossip, GossipMessage, GossipOptions } from './gossip-dissemination.ts';
import type { VersionedEntries } from './versioned-entries.ts';

/** The same entries, with a trace event for each version that the node receives. */
export const tracedEntries = (
  env: Pick<Env, 'trace'>,
  entries: VersionedEntries,
): VersionedEntries => ({
  ...entries,
  apply(update) {
    const { owner } = update;
    const versionOf = (key: string): number => entries.entryOf(owner, key)?.version ?? 0;
    const before = update.entries.map(({ key }) => versionOf(key));
    entries.apply(update);
    for (const [index, { key }] of update.entries.entries()) {
      const version = versionOf(key);
      if (version !== before[index]) env.trace('entry-known', { owner, key, version });
    }
  },
});

/** Gossip with a `send` that counts digests. */
export function tracedGossip(
  env: Pick<Env, 'trace'>,
  fanOut: number,
  send: GossipOptions['send'],
  make: (send: GossipOptions['send']) => Gossip,
): Gossip {
  let digests = 0;
  const gossip = make((to: NodeId, message: GossipMessage) => {
    if (message.kind === 'digest') digests++;
    send(to, message);
  });
  return {
    nextRound() {
      gossip.nextRound();
      env.trace('gossip-round', { digests, fanOut });
      digests = 0;
    },
    receive: (from, message) => gossip.receive(from, message),
  };
}
