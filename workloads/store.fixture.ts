/**
 * Runs a workload's operations sequentially on a store in memory, correct or with one planted
 * bug, and then checks the history. Each client uses one of the store's replicas, which differ
 * only in that one may lag behind.
 */
import type { RecordedEntry } from '../checkers/check-history.ts';
import { inputOf } from '../checkers/input.fixture.ts';
import { makeChecker } from '../checkers/registry.ts';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { nodeIds } from '../src/core/model/ids.ts';
import { seededRandom } from '../src/core/random.ts';
import { defaultBudget } from '../src/core/seams/checker.ts';
import { fail, isOperationError } from '../src/core/seams/client.ts';
import type { Generator, OperationSpec } from '../src/core/seams/generator.ts';
import type { Value } from '../src/core/seams/system.ts';
import type { Performs, Workload, WorkloadContext } from '../src/core/seams/workload.ts';
import { stringsBetween } from '../src/core/data/sorted.ts';
import { combine, describeVerdict } from '../src/core/findings/verdict.ts';
import { eachThread } from '../src/core/generator/each-thread.ts';
import { simulate } from '../src/core/generator/simulate.ts';
import type { CausalCalls } from './causal.ts';
import type { DetectionCalls } from './detection.ts';
import type { ExternalCalls } from './external.ts';
import type { LockCalls } from './lock.ts';
import type { MembershipCalls } from './membership.ts';
import { deliveriesOf } from './queues/broker.fixture.ts';
import type { RegisterCalls } from './register-calls.ts';
import type { RevisionCalls } from './revisions.ts';
import type { ScanCalls, ScannedRow } from './scan.ts';
import type { SiblingCalls } from './siblings.ts';
import type { SnapshotCalls } from './snapshot.ts';
import type { Step } from './transactions.ts';
import type { WatchedEvent } from './watch.ts';

/** The bugs of a store; each occurs once every few calls. */
export type Mistake =
  | 'none'
  | 'forgets-a-change'
  | 'shows-an-old-value'
  | 'swaps-and-denies-it'
  | 'stamps-too-early'
  | 'locks-what-is-held'
  | 'accepts-old-tokens'
  | 'leaves-a-replica-behind'
  | 'suspects-live-replicas'
  | 'answers-out-of-order';

const mistakeEvery = 37;
const threads = 6;
const replicas = nodeIds(3);

export async function verdictOver(
  workload: Workload,
  mistake: Mistake,
  options: Readonly<Record<string, string>> = {},
): Promise<string> {
  const context = { random: seededRandom('store'), concurrency: threads, options: {} };
  const isDue = scheduleOf(mistake);
  const entries =
    workload.name === 'delivery'
      ? deliveriesOf(context, () => isDue('forgets-a-change'))
      : await performedOn(workload, context, storeWith(mistake, isDue));
  const input = inputOf(entries, replicas);
  const results = await Promise.all(
    workload.checks(options).map(async (spec) => makeChecker(spec).check(input, defaultBudget)),
  );
  return describeVerdict(combine(results.map(({ verdict }) => verdict)));
}

async function performedOn(
  workload: Workload,
  context: WorkloadContext,
  storeAt: StoreAt,
): Promise<readonly RecordedEntry[]> {
  const clientOf = (process: unknown): Performs => {
    const store = storeAt(Number(process) % replicas.length);
    const substitute = workload.name === 'lock' ? undefined : workload.substitute;
    return workload.client(substitute?.build(store) ?? store, store);
  };
  const clients = new Map<unknown, Performs>();
  const entries: RecordedEntry[] = [];
  const record = (entry: RecordedEntry) => void entries.push(entry);
  const perform = async (generator: Generator, operationsMax: number) => {
    for (const asked of askedBy(generator, operationsMax)) {
      const { process, f, value, key } = asked;
      const node = replicas[Number(process) % replicas.length]!;
      const named = { process, f, node, ...(key === undefined ? {} : { key }) };
      record({ ...named, type: 'invoke', value });
      const client = clients.get(process) ?? clientOf(process);
      clients.set(process, client);
      record({ ...named, ...(await completionOf(client, asked)) });
    }
  };
  await perform(workload.generator(context), 800);
  for (let thread = 0; thread < threads; thread++)
    await perform(workload.recovery(context, thread), 10);
  const keys = new Set(
    entries
      .filter(({ type }) => type === 'invoke')
      .flatMap((entry) =>
        entry.key === undefined ? (workload.keysOf?.(entry) ?? []) : [entry.key],
      ),
  );
  record({ process: phaseProcess, type: 'info', f: 'final-reads', value: null });
  await perform(eachThread(workload.finalReads(context, [...keys])), 900);
  return entries;
}

async function completionOf(
  client: Performs,
  asked: OperationSpec,
): Promise<Pick<Entry, 'type' | 'value'>> {
  const perform = typeof client === 'function' ? client : client[asked.f]!;
  const performed = async () => perform(asked, new AbortController().signal);
  const value = await performed().catch((thrown: unknown) => {
    if (isOperationError(thrown)) return thrown;
    throw thrown;
  });
  return isOperationError(value) ? { type: value.type, value: asked.value } : { type: 'ok', value };
}

const askedBy = (generator: Generator, operationsMax: number): Entry[] =>
  simulate({ generator, clientThreads: threads, operationsMax }).history.entries.filter(
    ({ type }) => type === 'invoke',
  );

type Store = RegisterCalls &
  CausalCalls &
  DetectionCalls &
  LockCalls &
  MembershipCalls &
  RevisionCalls &
  SiblingCalls &
  SnapshotCalls &
  ScanCalls &
  ExternalCalls;

/** The store as seen by a client of one replica. */
type StoreAt = (replica: number) => Store;

function scheduleOf(mistake: Mistake): IsDue {
  let calls = 0;
  return (kind) => mistake === kind && ++calls % mistakeEvery === 0;
}

function storeWith(mistake: Mistake, isDue: IsDue): StoreAt {
  const others = {
    ...locks(isDue),
    ...events(isDue),
    ...siblings(isDue),
    ...transactions(isDue),
    'suspected-nodes': async () => (isDue('suspects-live-replicas') ? replicas : []),
  };
  const registersAt = registers(isDue);
  const timed = timedRegisters(isDue);
  return (replica) => {
    const store = registersAt(replica);
    const isBehind = mistake === 'leaves-a-replica-behind' && replica === 0;
    const members = async () => (isBehind ? replicas.slice(1) : replicas);
    return { ...store, ...timed(store), ...others, members };
  };
}

/** Whether the store shows this bug at this call. */
type IsDue = (kind: Mistake) => boolean;

function registers(isDue: IsDue): (replica: number) => RegisterCalls & ScanCalls {
  const values = new Map<string, Value>();
  const before = new Map<string, Value>();
  /** The old values that the first replica has for changes that it missed. */
  const missed = new Map<string, Value>();
  const change = (key: string, to: Value) => {
    const old = values.get(key) ?? null;
    before.set(key, old);
    if (isDue('leaves-a-replica-behind')) missed.set(key, missed.get(key) ?? old);
    if (!isDue('forgets-a-change')) values.set(key, to);
  };
  const get = (key: string, replica: number) => {
    if (replica === 0 && missed.has(key)) return missed.get(key)!;
    return (isDue('shows-an-old-value') ? before : values).get(key) ?? null;
  };
  return (replica) => ({
    get: (key) => Promise.resolve(get(key, replica)),
    put: (key, to) => Promise.resolve(change(key, to)),
    'compare-and-set'(key, from, to) {
      if ((values.get(key) ?? null) !== from) return Promise.resolve(false);
      change(key, to);
      return Promise.resolve(!isDue('swaps-and-denies-it'));
    },
    async scan(from, to) {
      const keys = stringsBetween([...values.keys()].toSorted(), from, to);
      const rows = keys
        .map((key): ScannedRow => [key, get(key, replica)])
        .filter(([, value]) => value !== null);
      return isDue('answers-out-of-order') ? rows.toReversed() : rows;
    },
  });
}

/** All replicas share one clock; the timestamp of a write is part of its value. */
function timedRegisters(isDue: IsDue): (store: RegisterCalls) => CausalCalls {
  let time = 0;
  return (store) => ({
    async 'get-with-time'(key, signal) {
      const [value, at] = JSON.parse(
        String((await store.get(key, signal)) ?? '[null,0]'),
      ) as unknown[];
      return [value as Value, Number(at)];
    },
    async 'put-with-time'(key, value, signal) {
      const at = isDue('stamps-too-early') ? 1 : ++time;
      await store.put(key, JSON.stringify([value, at]), signal);
      return at;
    },
  });
}

function locks(isDue: IsDue): LockCalls {
  const held = new Set<string>();
  const seen = new Map<string, number>();
  let tokens = 0;
  return {
    async lock(name) {
      if (held.has(name) && !isDue('locks-what-is-held')) return false;
      held.add(name);
      return ++tokens;
    },
    unlock: (name) => Promise.resolve(void held.delete(name)),
    async 'write-with-token'(name, token) {
      if (token < (seen.get(name) ?? 0)) return isDue('accepts-old-tokens');
      seen.set(name, token);
      return true;
    },
  };
}

function events(isDue: IsDue): RevisionCalls {
  const all: WatchedEvent[] = [];
  let revision = 0;
  return {
    async 'write-key'(key, value) {
      revision += 1;
      if (!isDue('forgets-a-change')) all.push([revision, key, value]);
      return revision;
    },
    'read-events': async (from) => all.filter(([at]) => at >= from),
    async 'read-key'(key) {
      const values = all.filter(([, each]) => each === key).map(([, , value]) => value);
      return { value: values.at(isDue('shows-an-old-value') ? -2 : -1) ?? null, revision };
    },
    'read-progress': async (from) => ({
      progress: from > revision ? null : revision,
      delivered: all.map(([at]) => at).filter((at) => at >= from),
    }),
  };
}

function siblings(isDue: IsDue): SiblingCalls {
  const all = new Map<string, readonly number[]>();
  const valuesOf = (key: string) => all.get(key) ?? [];
  const replace = (key: string, context: unknown, by: readonly number[]) => {
    const seen = (context ?? []) as readonly number[];
    const others = valuesOf(key).filter((value) => !seen.includes(value));
    if (!isDue('forgets-a-change')) all.set(key, [...others, ...by]);
  };
  return {
    'read-siblings': async (key) => ({ values: valuesOf(key), context: valuesOf(key) }),
    'write-sibling': async (key, value, context) => replace(key, context, [value]),
    'delete-siblings': async (key, context) => replace(key, context, []),
  };
}

function transactions(isDue: IsDue): SnapshotCalls & ExternalCalls {
  const values = new Map<string, unknown>();
  const states: ReadonlyMap<string, unknown>[] = [new Map()];
  const before = new Map<string, unknown>();
  const write = (key: string, value: unknown) => {
    before.set(key, values.get(key) ?? null);
    if (!isDue('forgets-a-change')) values.set(key, value);
  };
  const perform = (step: Step): Step => {
    const [f, key, value] = step;
    if (f === 'r')
      return ['r', key, (isDue('shows-an-old-value') ? before : values).get(key) ?? null];
    const old = values.get(key);
    if (f === 'w') write(key, value);
    else if (f === 'add') write(key, Number(old ?? 0) + value);
    else write(key, [...((old as unknown[]) ?? []), value]);
    return step;
  };
  const transact = (steps: readonly Step[]): readonly Step[] => {
    const performed = steps.map(perform);
    states.push(new Map(values));
    return performed;
  };
  return {
    transact: async (steps) => transact(steps),
    async 'transact-with-time'(steps) {
      const performed = transact(steps);
      return { time: isDue('stamps-too-early') ? 1 : states.length, steps: performed };
    },
    async 'read-snapshot'(keys, at) {
      const time = at ?? states.length - 1;
      if (time >= states.length) throw fail('still to come');
      const state = states[isDue('shows-an-old-value') ? Math.max(0, time - 1) : time]!;
      return { time, values: keys.map((key) => (state.get(key) ?? null) as Value) };
    },
  };
}
