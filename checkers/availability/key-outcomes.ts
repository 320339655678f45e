/**
 * Tracks when each key was last read and written, and how it has failed since. The live run and the
 * checker feed it the same entries. Its size is bounded by the number of keys and clients.
 */
import { type Entry, isClient, type Key, phaseProcess } from '../../src/core/history/entry.ts';
import { finalWrites, type KeyAccess } from '../../src/core/model/key-retries.ts';
import { isWorkloadRefusal } from './error-classes.ts';
import { isRead } from './kinds.ts';

/** The failures of one key with one error. */
export interface KeyFailure {
  readonly firstInvoke: Entry;
  readonly lastInvoke: Entry;
  readonly lastCompletion: Entry;
}

interface AccessRecord {
  /** The index of the last successful invocation, or -1. */
  servedAt: number;
  /** The failures since then, by error. */
  failures: Map<string, KeyFailure> | undefined;
}

/** The most distinct errors kept for a key. Bounds memory if every message is different. */
const errorsMax = 16;

export class KeyOutcomes {
  readonly #records = { read: new Map<Key, AccessRecord>(), write: new Map<Key, AccessRecord>() };
  readonly #invocations = new Map<number, Entry>();
  readonly #lastServed: Partial<Record<KeyAccess, Key>> = {};
  /** At the end the phase says what an operation is: a queue, for one, is read by `dequeue`. */
  #finalAccess: KeyAccess | undefined;
  #readsAbsentKeys = false;
  #position = -1;

  note(entry: Entry): void {
    const { process, type, f } = entry;
    this.#position = entry.index;
    if (process === phaseProcess && f === 'final-reads') this.#finalAccess = 'read';
    if (process === phaseProcess && f === finalWrites) this.#finalAccess = 'write';
    if (!isClient(process)) return;
    const invoke = type === 'invoke' ? entry : this.#invocations.get(process);
    if (invoke === undefined) return;
    if (type === 'invoke') this.#invocations.set(process, entry);
    else this.#invocations.delete(process);
    for (const [key, access] of accessesOf(invoke))
      this.#noteAccess(key, this.#finalAccess ?? access, invoke, entry);
  }

  /** The index of the last entry that was noted. */
  get position(): number {
    return this.#position;
  }

  /**
   * The keys that a healthy system can read, oldest first. A client may throw for a key that does
   * not exist, so a key without any success counts only if this client was seen not to.
   */
  readableKeys(): Key[] {
    const written = [...this.#records.write.keys()];
    if (this.#readsAbsentKeys) return written;
    return written.filter((key) => this.wasServed(key, 'write') || this.wasServed(key, 'read'));
  }

  /** Whether an operation that began after the given entry succeeded. */
  wasServed(key: Key, access: KeyAccess, afterIndex = -1): boolean {
    return (this.#records[access].get(key)?.servedAt ?? -1) > afterIndex;
  }

  lastServedKey(access: KeyAccess): Key | undefined {
    return this.#lastServed[access];
  }

  /** The failures since the key's last success, the latest last. */
  failuresOf(key: Key, access: KeyAccess): KeyFailure[] {
    return [...(this.#records[access].get(key)?.failures?.values() ?? [])];
  }

  #noteAccess(key: Key, access: KeyAccess, invoke: Entry, entry: Entry): void {
    const record = this.#records[access].get(key) ?? { servedAt: -1, failures: undefined };
    this.#records[access].set(key, record);
    if (entry.type === 'invoke' || isWorkloadRefusal(entry)) return;
    if (entry.type === 'ok') {
      record.servedAt = Math.max(record.servedAt, invoke.index);
      record.failures = undefined;
      this.#lastServed[access] = key;
      this.#readsAbsentKeys ||= !this.#records.write.has(key);
      return;
    }
    const failures = (record.failures ??= new Map<string, KeyFailure>());
    // Long numbers, such as ids and ports, differ between attempts. Short ones may be codes.
    const error = (entry.error ?? '').replaceAll(/\d{4,}/g, '_');
    const firstInvoke = failures.get(error)?.firstInvoke ?? invoke;
    failures.delete(error);
    failures.set(error, { firstInvoke, lastInvoke: invoke, lastCompletion: entry });
    if (failures.size > errorsMax) failures.delete(failures.keys().next().value!);
  }
}

/** The keys of an operation. Those of a transaction are in its steps, `[f, key, value]`. */
function accessesOf({ f, key, value }: Entry): (readonly [Key, KeyAccess])[] {
  if (key !== undefined) return [[key, isRead(f) ? 'read' : 'write']];
  if (f !== 'txn' || !Array.isArray(value)) return [];
  return value
    .filter((step): step is [string, Key] => Array.isArray(step))
    .map(([kind, stepKey]) => [stepKey, kind === 'r' ? 'read' : 'write']);
}
