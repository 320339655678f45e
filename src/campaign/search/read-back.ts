/** What the runs of a search have read back of their drawn settings. */
import { phaseProcess } from '../../core/history/entry.ts';
import { type SettingReadBack, settingsReadBack } from '../../core/model/read-back.ts';
import { readHistory } from '../../store/read-history.ts';

/** Only for a run that got to its load, which follows the mark. */
export function readBackIn(folder: string): readonly SettingReadBack[] {
  for (const { process, f, value } of readHistory(folder).entries) {
    if (process !== phaseProcess) continue;
    if (f === settingsReadBack) return value as readonly SettingReadBack[];
    if (f === 'load') break;
  }
  return [];
}
