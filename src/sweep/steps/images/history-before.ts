/** The history of a sweep as it would be, had the power failed at the moment of an image. */
import { fields } from '../../../core/data/fields.ts';
import {
  type Entry,
  isClient,
  isNemesis,
  phaseProcess,
  type ProcessId,
} from '../../../core/history/entry.ts';
import type { SweepStep } from '../../../core/model/sweep.ts';
import type { HistoryCut } from '../../../core/seams/crash-images.ts';

/**
 * An operation that was open has an unknown outcome, whatever became of it later. The faults that
 * were active end, and the step that recorded the image becomes `step`.
 */
export function historyBefore(
  history: readonly Entry[],
  cut: HistoryCut,
  step: SweepStep,
): Entry[] {
  const entries = history.slice(0, cut.completed);
  const open = new Map<ProcessId, Entry>();
  const activeFaults = new Set<ProcessId>();
  let lastStep = 0;
  let lastProcess = 0;
  for (const entry of entries) {
    const { index, process, type, f } = entry;
    if (type === 'invoke') open.set(process, entry);
    else open.delete(process);
    if (isClient(process)) lastProcess = Math.max(lastProcess, process);
    else if (process === phaseProcess) entries[index] = withoutOtherSteps(entry);
    else if (f === 'stop' && type === 'ok') activeFaults.delete(process);
    else activeFaults.add(process);
    if (process === phaseProcess && f === 'sweep-step') lastStep = index;
  }
  entries[lastStep] = { ...entries[lastStep]!, value: step };

  const { timeNs } = history[cut.invoked - 1]!;
  const add = (entry: Omit<Entry, 'index' | 'timeNs'>): void =>
    void entries.push({ ...entry, index: entries.length, timeNs });
  // A process has one operation at a time, and none after an unknown outcome.
  for (const entry of history.slice(cut.completed, cut.invoked)) {
    if (entry.type !== 'invoke' || !isClient(entry.process)) continue;
    lastProcess += 1;
    open.set(lastProcess, { ...entry, process: lastProcess });
    add(open.get(lastProcess)!);
  }
  for (const entry of open.values()) add({ ...entry, type: 'info', error: 'interrupted' });
  for (const process of activeFaults.values().filter(isNemesis)) {
    add({ process, type: 'invoke', f: 'stop', value: null });
    add({ process, type: 'ok', f: 'stop', value: { evidence: {} } });
  }
  return entries;
}

/** No further step follows a trial, and its logs begin with its own start. */
function withoutOtherSteps(mark: Entry): Entry {
  const { shard: _shard, logLines: _logLines, ...value } = fields(mark.value);
  if (mark.f === 'load') return { ...mark, value };
  const listsSteps = mark.f === 'sweep-planned' || mark.f === 'sweep-extended';
  return listsSteps ? { ...mark, value: { ...value, steps: [], notTried: [] } } : mark;
}
