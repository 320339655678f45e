/**
 * The quick reader's parser for the record of one operation, such as `{:process 0, :type :ok, :f
 * :read, :value 1}`.
 *
 * It alternates between a lead, which is the text up to the next value (`leads.ts`), and that value
 * (`values.ts`). Fields are stored as their numbers in the history's columns, so no object is
 * built. Anything unusual makes it give up, and the complete reader takes the record.
 */
import { absent, entryTypes, type GrowingColumns } from '../../../core/history/entry-columns.ts';
import {
  isSmall,
  numbering,
  internedNumberOf,
  numberOfSmall,
} from '../../../core/data/numbering.ts';
import { isFieldInOtherCase } from '../field-names.ts';
import { errorCharactersMax, finalFlag } from '../foreign.ts';
import { cachedLeadAt, cacheLead, type Lead, type Leads, noField } from './leads.ts';
import { type TextNumbers, textNumbers } from './text-numbers.ts';
import {
  closes,
  codes,
  type ByteCursor,
  skipInlineSpace,
  isConstant,
  isInKeyword,
  unusual,
  readQuickValue,
  readSmallNumber,
  readString,
  readWholeNumber,
  readQuickWord,
} from './values.ts';

/** Fields of an operation; others are skipped. */
const fieldNames = [
  'type',
  'process',
  'f',
  'key',
  'value',
  'error',
  'index',
  'timeNs',
  'node',
  'time',
] as const;

// A field's number is its index in `fieldNames`; unknown fields get the numbers after these.
/** By name: the bit that stands for it in `has`. */
export const bits = Object.fromEntries(
  fieldNames.map((name, number) => [name, 1 << number]),
) as Readonly<Record<(typeof fieldNames)[number], number>>;

/** The highest field number. Beyond it, `has` has no bit with which to detect a duplicate field. */
const fieldsMax = 30;

/**
 * The record that was read last. It is reused, so fields that are not in `has` have stale values.
 */
export interface QuickRecord {
  /** A bit set of the fields that the record has; see `bits`. */
  has: number;
  /** These are numbers in the columns of the history. */
  type: number;
  process: number;
  f: number;
  key: number;
  value: number;
  node: number;
  error: string;
  index: number;
  timeNs: number;
  time: number;
}

/** The lookup tables from strings to numbers, one for each kind of field. */
export interface Tables {
  readonly fields: TextNumbers;
  readonly types: TextNumbers;
  readonly functions: TextNumbers;
  readonly keys: TextNumbers;
  readonly nodes: TextNumbers;
  readonly errors: TextNumbers;
  readonly leads: Leads;
}

/** New functions and nodes are left to the complete reader, which knows what is allowed. */
export function tablesOf({ numberings }: GrowingColumns): Tables {
  const tableOf = (names: readonly string[], addsNew: boolean): TextNumbers => {
    const numbers = numbering<string>();
    for (const text of names) internedNumberOf(numbers, text);
    return textNumbers(numbers, addsNew);
  };
  return {
    fields: tableOf(fieldNames, true),
    types: tableOf(entryTypes, false),
    functions: textNumbers(numberings.functions, false),
    keys: textNumbers(numberings.keys, true),
    nodes: textNumbers(numberings.nodes, false),
    errors: tableOf([], true),
    // One more for the end of a record that has every field.
    leads: Array.from({ length: fieldsMax + 2 }),
  };
}

export const emptyQuickRecord = (): QuickRecord => ({
  has: 0,
  type: 0,
  process: 0,
  f: 0,
  key: absent,
  value: 0,
  node: absent,
  error: '',
  index: 0,
  timeNs: 0,
  time: 0,
});

/** Reads the record at the cursor and moves past it. Returns false if any of it is unusual. */
export function readQuickRecord(cursor: ByteCursor, tables: Tables, record: QuickRecord): boolean {
  const { bytes, view } = cursor;
  const { length } = bytes;
  record.has = 0;
  for (let position = 0; ; position++) {
    const lead = cachedLeadAt(tables.leads[position], view, cursor.at, length);
    const field =
      lead === undefined
        ? parseLead(cursor, tables, record, position)
        : passLead(cursor, record, lead);
    if (field < 0) return field === noField;
    // Every record has these three. They are read here, which saves a call for each.
    if (field === processField) {
      if ((record.process = readClient(cursor)) < 0) return false;
    } else if ((field === keyField || field === valueField) && bytes[cursor.at] === codes.quote) {
      const number = readString(cursor, field === keyField ? tables.keys : cursor.strings);
      if (number === unusual) return false;
      if (field === keyField) record.key = number;
      else record.value = number;
    } else if (!readField(cursor, tables, record, field)) return false;
  }
}

const processField = fieldNames.indexOf('process');
const keyField = fieldNames.indexOf('key');
const valueField = fieldNames.indexOf('value');

/** Moves to the next value, and returns its field; `noField` at the end, or `unknownField`. */
function passLead(cursor: ByteCursor, record: QuickRecord, lead: Lead): number {
  const { has } = lead;
  cursor.at += lead.length;
  // The lead repeats a field that the record already has.
  if ((record.has & has) !== 0) return unknownField;
  record.has |= has;
  if ((has & bits.type) !== 0) record.type = lead.type;
  if ((has & bits.f) !== 0) record.f = lead.f;
  return lead.field;
}

/** Like `passLead`, for a text that is not cached. Caches it as a new lead. */
function parseLead(
  cursor: ByteCursor,
  tables: Tables,
  record: QuickRecord,
  position: number,
): number {
  const { at: from } = cursor;
  const { has: fieldsBefore } = record;
  const field = findField(cursor, tables, record, position === 0);
  const bytes = cursor.bytes.subarray(from, cursor.at);
  // In EDN, a name that no space follows may be the prefix of another name, so it is not cached.
  const isComplete = field === noField || cursor.isJson || bytes.at(-1) === codes.space;
  if (field === unknownField || !isComplete) return field;
  const { type, f } = record;
  cacheLead(tables.leads, position, bytes, { has: record.has ^ fieldsBefore, type, f, field });
  return field;
}

/** Returned instead of a field when the quick reader gives up on the record. */
const unknownField = -2;

/** Reads names, and the values of types and functions, up to the value of another field. */
function findField(
  cursor: ByteCursor,
  tables: Tables,
  record: QuickRecord,
  isBegin: boolean,
): number {
  if (isBegin) skipTag(cursor);
  if (isBegin && cursor.bytes[cursor.at++] !== codes.openBrace) return unknownField;
  for (let isFirst = isBegin; !closes(cursor, codes.closeBrace, isFirst); isFirst = false) {
    const field = readQuickWord(cursor, tables.fields);
    if (field < 0 || field > fieldsMax || (record.has & (1 << field)) !== 0) return unknownField;
    if (!skipToValue(cursor)) return unknownField;
    record.has |= 1 << field;
    const name = fieldNames[field];
    if (name === undefined && needsCompleteReader(tables.fields.numbering.values[field] as string))
      return unknownField;
    if (name !== 'type' && name !== 'f') return field;
    if (!readField(cursor, tables, record, field)) return unknownField;
  }
  return noField;
}

const needsCompleteReader = (name: string): boolean =>
  name === finalFlag || isFieldInOtherCase(name);

/** Jepsen's histories may have `#jepsen.history.Op` before each map. */
function skipTag(cursor: ByteCursor): void {
  const { bytes, at, isJson } = cursor;
  if (bytes[at] !== codes.hash || isJson || !isLetter(bytes[at + 1]!)) return;
  while (isInKeyword(bytes[cursor.at]!)) cursor.at++;
}

/** Whether it is an ASCII letter. Setting bit 32 makes it lower case; 97 to 122 are a to z. */
const isLetter = (code: number): boolean => (code | 32) >= 97 && (code | 32) <= 122;

function skipToValue(cursor: ByteCursor): boolean {
  skipInlineSpace(cursor);
  if (!cursor.isJson) return true;
  if (cursor.bytes[cursor.at++] !== codes.colon) return false;
  skipInlineSpace(cursor);
  return true;
}

/** Reads the field's value into `record`. False if the value is too unusual for this reader. */
function readField(
  cursor: ByteCursor,
  tables: Tables,
  record: QuickRecord,
  field: number,
): boolean {
  const name = fieldNames[field];
  if (name === undefined) return skipValue(cursor);
  switch (name) {
    case 'type':
      return (record.type = readQuickWord(cursor, tables.types)) >= 0;
    case 'process':
      return (record.process = readClient(cursor)) >= 0;
    case 'f':
      return (record.f = readQuickWord(cursor, tables.functions)) >= 0;
    case 'key':
      return (record.key = readKey(cursor, tables.keys)) !== unusual;
    case 'value':
      return (record.value = readQuickValue(cursor)) !== unusual;
    case 'error': {
      const error = readQuickWord(cursor, tables.errors);
      if (error === unusual) return false;
      record.error = tables.errors.numbering.values[error] as string;
      return record.error.length <= errorCharactersMax;
    }
    case 'index':
      return !Number.isNaN((record.index = readWholeNumber(cursor)));
    case 'timeNs':
      return !Number.isNaN((record.timeNs = readWholeNumber(cursor)));
    case 'node':
      return (record.node = readQuickWord(cursor, tables.nodes)) >= 0;
    case 'time':
      return !Number.isNaN((record.time = readWholeNumber(cursor)));
  }
}

/** Skips a value that is not a list. */
function skipValue(cursor: ByteCursor): boolean {
  return (
    readQuickWord(cursor) !== unusual ||
    !Number.isNaN(readWholeNumber(cursor)) ||
    isConstant(cursor)
  );
}

/** Reads a client's process. A name stands for a nemesis, and is `unusual`. */
function readClient(cursor: ByteCursor): number {
  const client = readSmallNumber(cursor);
  return client < 0 ? unusual : numberOfSmall(cursor.columns.numberings.processes, client);
}

function readKey(cursor: ByteCursor, keys: TextNumbers): number {
  const text = readQuickWord(cursor, keys);
  if (text !== unusual) return text;
  const key = readWholeNumber(cursor);
  return isSmall(key) ? numberOfSmall(cursor.columns.numberings.keys, key) : unusual;
}
