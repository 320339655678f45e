/** Serves a node's clients: reads and writes of registers and sets, through quorums. */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Serve } from '../kit/request-server.ts';
import type { LamportClock } from '../patterns/lamport-clock/lamport-clock.ts';
import { quorumWrite, type Replicas } from '../patterns/leaderless-quorum/leaderless-quorum.ts';
import type { StoreCall } from './messages.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';
import type { LocalReplica } from './replica.ts';
import { readSiblings, writeSibling } from './sibling-calls.ts';
import { replicaObjectName, type ObjectKind, type VersionsOf } from './versions.ts';
import type { Env } from '../sdk/env.ts';

export interface ServiceOptions {
  readonly env: Pick<Env, 'node' | 'trace'>;
  readonly members: readonly NodeId[];
  readonly options: Options;
  readonly parts: Parts;
  readonly clock: LamportClock;
  /** This node's own replica; `replicas` reaches all of them. */
  readonly own: LocalReplica;
  readonly replicas: Replicas<unknown>;
  readonly versionsOf: VersionsOf;
  /** Called for a failed disk or a bug in the program. */
  readonly failed: (error: unknown) => void;
}

const kinds: Readonly<Record<StoreCall['call'], ObjectKind>> = {
  get: 'register',
  put: 'register',
  'read-set': 'set',
  'add-to-set': 'set',
  'read-siblings': 'siblings',
  'write-sibling': 'siblings',
};

/** Replies to each request when its quorum is reached, or with the reason why it was not. */
export function serveClients(service: ServiceOptions): Serve<StoreCall> {
  const { env, members, options, parts, clock, own, replicas, versionsOf } = service;
  const { node } = env;
  const quorums = parts.chooseQuorums(members.length, {
    read: options['read-quorum'],
    write: options['write-quorum'],
  });
  env.trace('quorums-chosen', { ...quorums, members: members.length });
  const phases = { own, replicas, quorums, merging: versionsOf };
  // Registers and sets use the two-phase quorum protocol. Siblings (concurrent values of one key,
  // kept apart by version vectors) start at this node's replica, and stay available in a partition.
  const consistent = { read: parts.quorumRead(phases), write: quorumWrite };
  const available = { read: (name: string) => readSiblings(phases, name), write: writeSibling };

  const perform = async (request: StoreCall): Promise<unknown> => {
    const kind = kinds[request.call];
    const name = replicaObjectName(kind, request.key);
    const versions = versionsOf(name);
    const { read, write } = kind === 'siblings' ? available : consistent;
    // Only writes have a `value`.
    const state = await ('value' in request
      ? write(phases, name, (before) =>
          versions.write(before, request.value, { ...request, node, time: clock.tick() }),
        )
      : read(name));
    return versions.answer(state);
  };
  return (request, reply) =>
    void perform(request).then(
      (value) => reply({ ok: true, value }),
      (error: unknown) => {
        if (error instanceof SessionError) reply({ ok: false, code: error.code });
        else service.failed(error);
      },
    );
}
