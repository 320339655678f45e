/** Reads the marks of a history, and when its writes were acknowledged. */
import { isRead, operationKindOf } from '../../../checkers/availability/kinds.ts';
import type { RecordedLoad } from '../../causes/translate.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { readHistory } from '../../store/read-history.ts';

export function readLoad(folder: string): RecordedLoad {
  const marks: Entry[] = [];
  const writes: { from: number; to: number }[] = [];
  const invocations = new Map<number, number>();
  for (const entry of readHistory(folder).entries) {
    const { process, type, index } = entry;
    if (!isClient(process)) marks.push(entry);
    else if (type === 'invoke') invocations.set(process, index);
    else if (type === 'ok' && !isRead(operationKindOf(entry)))
      writes.push({ from: invocations.get(process) ?? index, to: index });
  }
  return { marks, writes };
}
