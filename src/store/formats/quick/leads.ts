/**
 * A "lead" is the text between two values of a record, such as `, :type :ok, :f :read, :key `. A
 * history repeats a few leads a million times, so the quick reader caches them and compares each as
 * a whole, eight bytes at a time, instead of parsing it again.
 */

/** `type` and `f` have few distinct values, so their values are part of the lead. */
export interface Lead {
  readonly bytes: Uint8Array;
  /** The bytes as 8-byte words. The last word may overlap the one before it. */
  readonly eights: Float64Array;
  /** A bit set of the fields that the lead contains. */
  readonly has: number;
  /** The numbers of the type and the function in the lead; valid only if `has` includes them. */
  readonly type: number;
  readonly f: number;
  /** The field whose value follows, or `noField` at the end of the record. */
  readonly field: number;
}

/** Stands for the end of the record. */
export const noField = -1;

/** `bytes` must be ASCII: other bytes may form a NaN, which equals nothing. */
export function leadOf(bytes: Uint8Array, fields: Omit<Lead, 'bytes' | 'eights'>): Lead {
  const copy = Uint8Array.from(bytes);
  const view = new DataView(copy.buffer);
  const eights = new Float64Array(copy.length < 8 ? 0 : Math.ceil(copy.length / 8));
  for (let i = 0; i < eights.length; i++)
    eights[i] = view.getFloat64(Math.min(8 * i, copy.length - 8), true);
  return { bytes: copy, eights, ...fields };
}

/** Whether the lead occurs at offset `at`. `view` is a view of `bytes`. */
export function matches(lead: Lead, bytes: Uint8Array, view: DataView, at: number): boolean {
  const { eights } = lead;
  const { length } = lead.bytes;
  if (at + length > bytes.length) return false;
  if (eights.length === 0) {
    for (let i = 0; i < length; i++) if (bytes[at + i] !== lead.bytes[i]) return false;
    return true;
  }
  const last = at + length - 8;
  for (let i = 0; i < eights.length; i++)
    if (view.getFloat64(Math.min(at + 8 * i, last), true) !== eights[i]) return false;
  return true;
}
