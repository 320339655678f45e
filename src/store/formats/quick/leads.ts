/**
 * A "lead" is the text between two values of a record, such as `, :type :ok, :f :read, :key `. A
 * history repeats a few leads a million times, so the quick reader caches them and compares each as
 * a whole, eight bytes at a time, instead of parsing it again.
 */

/** `type` and `f` have few distinct values, so their values are part of the lead. */
export interface LeadFields {
  /** A bit set of the fields that the lead contains. */
  readonly has: number;
  /** The numbers of the type and the function in the lead; valid only if `has` includes them. */
  readonly type: number;
  readonly f: number;
  /** The field whose value follows, or `noField` at the end of the record. */
  readonly field: number;
}

export interface Lead extends LeadFields {
  /** The number of its bytes. */
  readonly length: number;
  /**
   * Its first and its last eight bytes, which may overlap, and the words between them. A lead that
   * is shorter than a word has its bytes in `middle`.
   */
  readonly head: number;
  readonly tail: number;
  readonly middle: Float64Array;
  /** The next lead that may stand at the same position of a record. */
  alternative: Lead | undefined;
}

/** Stands for the end of the record. */
export const noField = -1;

/** The first of the cached leads, by the position of the next value in the record. */
export type Leads = (Lead | undefined)[];

/** Trying more cached leads at one position would take longer than parsing the names. */
const alternativesMax = 16;

/** `bytes` must be ASCII: other bytes may form a NaN, which equals nothing. */
export function cacheLead(leads: Leads, position: number, bytes: Buffer, fields: LeadFields): void {
  let last = leads[position];
  let count = 1;
  for (; last?.alternative !== undefined; last = last.alternative) count++;
  if (last === undefined) leads[position] = leadOf(bytes, fields);
  else if (count < alternativesMax) last.alternative = leadOf(bytes, fields);
}

/** The lead at offset `at`: `first` or one of its alternatives. `end` is the length of `view`. */
export function cachedLeadAt(
  first: Lead | undefined,
  view: DataView,
  at: number,
  end: number,
): Lead | undefined {
  let lead = first;
  while (lead !== undefined && !(at + lead.length <= end && matches(lead, view, at)))
    lead = lead.alternative;
  return lead;
}

function leadOf(bytes: Buffer, { has, type, f, field }: LeadFields): Lead {
  const { length } = bytes;
  const isShort = length < 8;
  const head = isShort ? Number.NaN : bytes.readDoubleLE(0);
  const tail = isShort ? Number.NaN : bytes.readDoubleLE(length - 8);
  const words: number[] = [];
  for (let at = 8; at < length - 8; at += 8) words.push(bytes.readDoubleLE(at));
  const middle = Float64Array.from(isShort ? bytes : words);
  return { length, head, tail, middle, has, type, f, field, alternative: undefined };
}

/** Whether the lead occurs at offset `at`. `view` must have all of its length from there. */
function matches(lead: Lead, view: DataView, at: number): boolean {
  const { length } = lead;
  if (length < 8) {
    for (let i = 0; i < length; i++) if (view.getUint8(at + i) !== lead.middle[i]) return false;
    return true;
  }
  if (view.getFloat64(at + length - 8, true) !== lead.tail) return false;
  for (let offset = 8; offset < length - 8; offset += 8)
    if (view.getFloat64(at + offset, true) !== lead.middle[(offset >> 3) - 1]) return false;
  return view.getFloat64(at, true) === lead.head;
}
