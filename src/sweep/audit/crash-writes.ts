/**
 * Keeps the load from overwriting what a crash has lost. If `x = 1` is lost and `x = 2` follows
 * before any read, no history shows the loss. So just before a crash some writes go to fresh keys,
 * which are never written again, and after it no key is written until it has been read.
 *
 * Workloads that only add to their keys need neither, and are left as they are.
 */
import { isRead, operationKindOf } from '../../../checkers/availability/kinds.ts';
import { firstWriteOnceKey } from '../../../workloads/objects.ts';
import type { Entry, Key, ProcessId } from '../../core/history/entry.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { Workload } from '../../core/seams/workload.ts';

/** Every key is read again at the end of the run, so one crash may add only this many. */
const freshKeysMax = 32;

type Operations = Pick<Workload, 'overwriteOf'>;

type Stage =
  | { readonly name: 'idle' }
  | { readonly name: 'before'; readonly every: number; readonly firstKey: number; writes: number }
  | { readonly name: 'after'; readonly readers: Set<ProcessId>; readonly readKeys: Set<Key> };

export class CrashWrites {
  /** The writes to fresh keys that were accepted since `beforeCrash`. */
  accepted = 0;
  readonly #workload: Operations;
  #stage: Stage = { name: 'idle' };
  #nextKey = firstWriteOnceKey;

  constructor(workload: Operations) {
    this.#workload = workload;
  }

  /** Returns false if the workload overwrites nothing. */
  beforeCrash(share: 'half' | 'all'): boolean {
    const every = share === 'all' ? 1 : 2;
    this.#stage = { name: 'before', every, firstKey: this.#nextKey, writes: 0 };
    this.accepted = 0;
    return this.#workload.overwriteOf !== undefined;
  }

  get isAfterCrash(): boolean {
    return this.#stage.name === 'after';
  }

  /** A key that nothing else writes. */
  freshKey(): Key {
    return this.#nextKey++;
  }

  afterCrash(): void {
    this.#stage = { name: 'after', readers: new Set(), readKeys: new Set() };
  }

  reset(): void {
    this.#stage = { name: 'idle' };
  }

  /** The operation to invoke instead of one of the load; undefined to leave it out. */
  replace(operation: OperationSpec): OperationSpec | undefined {
    const stage = this.#stage;
    const { overwriteOf } = this.#workload;
    const { key } = operation;
    if (stage.name === 'idle' || !overwriteOf) return operation;
    if (key === undefined || isRead(operationKindOf(operation))) return operation;
    if (stage.name === 'after') return stage.readKeys.has(key) ? operation : undefined;
    stage.writes += 1;
    if (stage.writes % stage.every !== 0 || this.#nextKey - stage.firstKey >= freshKeysMax)
      return operation;
    return { ...operation, ...overwriteOf(this.#nextKey++, stage.writes) };
  }

  note(entry: Entry): void {
    const stage = this.#stage;
    const { process, type, key } = entry;
    if (stage.name === 'before' && type === 'ok' && Number(key) >= stage.firstKey)
      this.accepted += 1;
    if (stage.name !== 'after' || key === undefined || !isRead(operationKindOf(entry))) return;
    // Only a read that began after the crash shows what has survived it.
    if (type === 'invoke') stage.readers.add(process);
    else if (stage.readers.has(process) && type === 'ok') stage.readKeys.add(key);
  }
}
