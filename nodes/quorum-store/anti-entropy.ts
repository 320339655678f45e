/**
 * Anti-entropy: replicas compare their states and exchange what is missing, including keys that no
 * client reads.
 *
 * At a fixed interval a node sends another node short digests of some of its keys. The receiver
 * replies with its states of the keys that differ, and gets back what it lacks itself. A node goes
 * through all its keys with one node, then with the next; keys that only the other node has are
 * found when that node sends its digests. Messages may get lost: differences are found again in the
 * next pass.
 */
import { crc32 } from 'node:zlib';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Env } from '../sdk/env.ts';
import type { AntiEntropyMessage } from './messages.ts';
import type { LocalReplica } from './replica.ts';
import type { VersionsOf } from './versions.ts';

export interface AntiEntropyOptions {
  readonly others: readonly NodeId[];
  readonly replica: Pick<LocalReplica, 'get' | 'merge' | 'names'>;
  readonly versionsOf: VersionsOf;
  readonly send: (to: NodeId, message: AntiEntropyMessage) => void;
}

export interface AntiEntropy {
  /** Sends digests to one node after the other, until the node exits. */
  start(everyMs: number): void;
  receive(from: NodeId, message: AntiEntropyMessage): void;
}

/** How many keys are compared at once. */
const keysMax = 200;

/** Sends digests only after `start`, but always replies. */
export function antiEntropy(
  env: Pick<Env, 'after'>,
  { others, replica, versionsOf, send }: AntiEntropyOptions,
): AntiEntropy {
  const digestOf = (name: string): number => crc32(JSON.stringify(replica.get(name)));
  /** Counts the complete passes through the keys; it selects the node to compare with. */
  let passes = 0;
  let remainingNames = replica.names();

  const sendNextDigests = (): void => {
    const batch = [...remainingNames.take(keysMax)];
    send(others[passes % others.length]!, {
      kind: 'digests',
      digests: batch.map((name) => [name, digestOf(name)]),
    });
    if (batch.length === keysMax) return;
    passes++;
    remainingNames = replica.names();
  };
  return {
    start(everyMs) {
      if (others.length === 0) return;
      const next = (): void => {
        sendNextDigests();
        env.after(everyMs, next);
      };
      env.after(everyMs, next);
    },
    receive(from, message) {
      if (message.kind === 'digests') {
        for (const [name, digest] of message.digests)
          if (digestOf(name) !== digest)
            send(from, { kind: 'state', name, state: replica.get(name) });
        return;
      }
      // A state: merge it, and send the merged state back if the sender lacks something.
      const { name, state } = message;
      const versions = versionsOf(name);
      const local = replica.get(name);
      replica.merge(name, state, () => {});
      if (versions.covers(state, local)) return;
      send(from, { kind: 'state', name, state: versions.merge(state, local) });
    },
  };
}
