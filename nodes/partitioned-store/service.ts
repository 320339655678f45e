/** Serves a node's clients: finds the owners of their keys, and sends them the requests. */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Serve } from '../kit/request-server.ts';
import type { ClockBoundWait } from '../patterns/clock-bound-wait/clock-bound-wait.ts';
import type { HybridClock, ReceiveClientTime } from '../patterns/hybrid-clock/hybrid-clock.ts';
import type { Coordinator, CommitOutcome } from '../patterns/two-phase-commit/two-phase-commit.ts';
import type { Scanned, TimedValue, StoreCall, TransactionResult } from './messages.ts';
import type { OwnerReads } from './reading.ts';
import type { Scanning } from './scanning.ts';
import type { TransactionStep } from './steps.ts';
import type { OwnerOf } from './partitions.ts';
import type { UntilOwned } from './until-owned.ts';

export interface ServiceOptions {
  /** Makes an attempt with the known owners, and repeats it if a partition has moved. */
  readonly untilOwned: UntilOwned;
  /** Hands over the node's partitions; resolves with whether that was done in time. */
  readonly leave: () => Promise<boolean>;
  readonly scan: Scanning['scan'];
  readonly clock: HybridClock;
  /** Advances the clock to a time that a client names; false if that is too far in the future. */
  readonly receiveClientTime: ReceiveClientTime;
  /**
   * With `clock=bounded`, these wait out the clock's uncertainty. Otherwise they return at once.
   */
  readonly waits: ClockBoundWait;
  readonly reading: OwnerReads;
  readonly coordinator: Coordinator<readonly TransactionStep[], readonly TimedValue[]>;
  readonly transactionsMax: number;
  /** Called for a bug in the program. */
  readonly failed: (error: unknown) => void;
}

/** Replies to each request when its transaction is committed, or with the reason why it was not. */
export function serveClients(service: ServiceOptions): Serve<StoreCall> {
  const { untilOwned, leave, scan, clock, receiveClientTime, waits } = service;
  const { reading, coordinator, transactionsMax, failed } = service;

  /** Runs a two-phase commit, unless the steps only read keys of a single owner. */
  const transact = async (
    steps: readonly TransactionStep[],
    ownerOf: OwnerOf,
  ): Promise<TransactionResult> => {
    const ownerOfStep = ([, key]: TransactionStep): NodeId => ownerOf(key);
    const stepsByOwner = Map.groupBy(steps, ownerOfStep);
    const [owner, ...others] = stepsByOwner.keys();
    if (others.length === 0 && steps.every(([kind]) => kind === 'r')) {
      const keys = steps.map(([, key]) => key);
      return { time: clock.now, seen: await reading.ask(owner!, keys) };
    }
    if (coordinator.size >= transactionsMax) throw new SessionError('too-many-waiting');
    await waits.begin();
    const { promise, resolve } = Promise.withResolvers<CommitOutcome<readonly TimedValue[]>>();
    coordinator.run(stepsByOwner, resolve);
    const outcome = await promise;
    if (outcome.kind !== 'committed')
      throw new SessionError(
        outcome.kind === 'refused' ? 'partition-moving' : 'transaction-aborted',
      );
    const { at, results } = outcome;
    await new Promise<void>((resolve) => waits.beforeCommit(at, resolve));
    return { time: at, seen: inOrder(steps, ownerOfStep, results) };
  };
  /** Reads the keys from their owners as of the time `at`, or as of now if that is null. */
  const readSnapshot = async (
    keys: readonly string[],
    at: number | null,
    ownerOf: OwnerOf,
  ): Promise<TransactionResult> => {
    // With `clock=bounded` the clock does not advance by itself, so `begin` brings it up to date.
    if (at === null || at > clock.now) await waits.begin();
    if (at !== null && !(await receiveClientTime(clock, at)))
      throw new SessionError('snapshot-in-future');
    const time = at ?? clock.now;
    const reads = [...Map.groupBy(keys, ownerOf)].map(
      async ([owner, ownerKeys]) => [owner, await reading.ask(owner, ownerKeys, time)] as const,
    );
    const results = new Map(await Promise.all(reads));
    await new Promise<void>((resolve) => waits.beforeRead(time, resolve));
    return { time, seen: inOrder(keys, ownerOf, results) };
  };
  const scanRange = async (from: string, to: string): Promise<Scanned> => {
    await waits.begin();
    const scanned = await scan(from, to);
    await new Promise<void>((resolve) => waits.beforeRead(scanned.time, resolve));
    return scanned;
  };
  const perform = async (request: StoreCall): Promise<TransactionResult | Scanned | null> => {
    switch (request.call) {
      case 'transact':
        return untilOwned((ownerOf) => transact(request.steps, ownerOf));
      case 'read-snapshot':
        return untilOwned((ownerOf) => readSnapshot(request.keys, request.at, ownerOf));
      case 'scan':
        return untilOwned(() => scanRange(request.from, request.to));
      case 'leave-cluster':
        if (await leave()) return null;
        throw new SessionError('timeout');
    }
  };
  return (request, reply) =>
    void perform(request).then(
      (value) => reply({ ok: true, value }),
      (error: unknown) => {
        if (error instanceof SessionError) reply({ ok: false, code: error.code });
        else failed(error);
      },
    );
}

/**
 * Arranges the owners' results in the order of the items. Each owner's results are in the order of
 * its own items, so every item takes the next result of its owner.
 */
function inOrder<Item, Result>(
  items: readonly Item[],
  ownerOf: (item: Item) => NodeId,
  results: ReadonlyMap<NodeId, readonly Result[]>,
): readonly Result[] {
  const iteratorByOwner = new Map(
    [...results].map(([owner, ownerResults]) => [owner, ownerResults.values()]),
  );
  return items.map((item) => iteratorByOwner.get(ownerOf(item))!.next().value!);
}
