/** A write of a fresh key that can be recognised in the result of a read, in any workload. */
import type { Entry, Key } from '../../../core/history/entry.ts';
import type { OperationSpec } from '../../../core/seams/generator.ts';
import type { Workload } from '../../../core/seams/workload.ts';

export interface MarkedWrite {
  readonly key: Key;
  readonly operation: OperationSpec;
  readonly isShownBy: (read: Pick<Entry, 'type' | 'value'>) => boolean;
}

/** Above every other key and value of a run, and within a 32-bit integer. */
const firstKey = 9_000_000;
const firstMark = 987_654_320;

/** Undefined if the workload cannot write a key that dsp chooses. */
export function markedWrite(
  {
    firstWrite,
    finalWrite,
    namesItsKeys,
  }: Pick<Workload, 'firstWrite' | 'finalWrite' | 'namesItsKeys'>,
  ordinal: number,
): MarkedWrite | undefined {
  const key = firstKey + ordinal;
  const mark = firstMark + ordinal;
  const operation = (firstWrite ?? finalWrite)?.(key, mark);
  if (operation === undefined || namesItsKeys) return undefined;
  const hasMark = (value: unknown): boolean => JSON.stringify(value ?? null).includes(String(mark));
  // A counter adds its own amount, and more than once if the write had to be repeated.
  const isCounted = (value: unknown): boolean =>
    typeof value === 'number' && typeof operation.value === 'number' && value >= operation.value;
  const isIn = hasMark(operation.value) ? hasMark : isCounted;
  return { key, operation, isShownBy: ({ type, value }) => type === 'ok' && isIn(value) };
}
