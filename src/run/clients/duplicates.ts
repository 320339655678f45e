/** Sends idempotent actions twice while a `duplicate-request` fault is active. */
import { classify } from '../../core/model/error-registry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import type { Client, Completion } from '../../core/seams/client.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { ClientFaults, DuplicateMode } from '../../core/seams/nemesis.ts';
import { type Duplicate, printRequestLine } from '../../core/history/request-line.ts';

/** The share of idempotent actions that are duplicated during a fault. */
const duplicatedShare = 0.5;

export interface Duplicates extends ClientFaults {
  /** Wraps a client, so that it may send an operation again through a second client from `open`. */
  wrap(client: Client, open: (node: NodeId) => Promise<Client>): Client;
}

export function duplicatesOf(
  seed: string,
  idempotent: readonly string[],
  nodes: readonly NodeId[],
): Duplicates {
  const randoms = seededRandom(seed).fork('duplicates');
  /** The ways in which the active fault may send the copy; empty while there is no such fault. */
  let modes: readonly DuplicateMode[] = [];
  let duplicatedCount = 0;
  /** Decides whether this operation is sent twice, when, and to which node. */
  const planDuplicate = ({ f, value }: OperationSpec, firstNode: NodeId) => {
    if (modes.length === 0 || !idempotent.includes(f)) return undefined;
    const random = randoms.fork(String(value));
    if (!random.chance(duplicatedShare)) return undefined;
    const mode = random.pick(modes);
    const others = nodes.filter((node) => node !== firstNode);
    if (mode === 'later') return { isLater: true, node: random.pick(nodes) };
    const node = mode === 'elsewhere' && others.length > 0 ? random.pick(others) : firstNode;
    return { isLater: false, node };
  };
  return {
    duplicateRequests: (chosen) => void (modes = chosen),
    requestsDuplicated: () => duplicatedCount,
    wrap(client, open) {
      /** Set if the current operation was duplicated, so that `requests` can list the copy too. */
      let second: { readonly secondClient: Client; readonly duplicate: Duplicate } | undefined;
      return {
        get node() {
          return client.node!;
        },
        isOpen: () => client.isOpen?.() !== false,
        close: () => client.close(),
        prepare(operation) {
          second = undefined;
          return client.prepare?.(operation);
        },
        requests() {
          const first = client.requests?.() ?? [];
          if (second === undefined) return first;
          const { secondClient, duplicate } = second;
          const repeated = secondClient.requests?.() ?? [];
          return [
            ...first,
            ...(repeated.length > 0 ? repeated : ['']).map((request) =>
              printRequestLine({ request, duplicate }),
            ),
          ];
        },
        async invoke(operation, signal) {
          second = undefined;
          const plan = planDuplicate(operation, client.node!);
          const secondClient = plan && (await open(plan.node).catch(() => undefined));
          if (plan === undefined || secondClient === undefined)
            return client.invoke(operation, signal);
          try {
            const send = (to: Client) => to.invoke(operation, signal).catch(classify);
            const first = send(client);
            if (plan.isLater) await first;
            if (signal.aborted) return await first;
            second = {
              secondClient,
              duplicate: { when: plan.isLater ? 'afterwards' : 'at once', node: plan.node },
            };
            duplicatedCount += 1;
            return mergeCompletions(await Promise.all([first, send(secondClient)]));
          } finally {
            secondClient.close().catch(() => {});
          }
        },
      };
    },
  };
}

/** The action took effect if either request did, and failed only if both did. */
const mergeCompletions = (both: readonly Completion[]): Completion =>
  both.find(({ type }) => type === 'ok') ?? both.find(({ type }) => type === 'info') ?? both[0]!;
