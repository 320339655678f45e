/** Reads the log lines that nodes printed around the time of a finding. */
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { messageOf } from '../core/errors.ts';
import { logFiles } from '../store/log-times.ts';
import { stampedLog } from '../store/stamped-log.ts';
import { toUs } from './micros.ts';
import type { ReportFile } from './model.ts';
import type { LogLine } from './node-model.ts';
import { textOfLine } from './text-table.ts';

/** Returns all nodes' lines around the earliest and the latest of these times, sorted by time. */
export type LogsAround = (momentsUs: readonly number[]) => LogLine[];

/** A line that is further than this from the requested time is not shown. */
const distanceNsMax = 5e9;

/** Logs are opened lazily, on the first call of the result. An unreadable log adds a notice. */
export function logsOf(
  folder: string,
  files: readonly ReportFile[],
  originNs: number,
  notices: string[],
): LogsAround {
  const opened = new Map<string, ReturnType<typeof stampedLog>>();
  const linesAt = (path: string, atNs: number) => {
    try {
      const around = opened.get(path) ?? stampedLog(join(folder, path));
      opened.set(path, around);
      return around(atNs).filter(({ timeNs }) => Math.abs(timeNs - atNs) <= distanceNsMax);
    } catch (thrown) {
      opened.set(path, () => []);
      notices.push(`A log cannot be shown: ${textOfLine(messageOf(thrown))}`);
      return [];
    }
  };
  return (momentsUs) => {
    const sorted = momentsUs.toSorted((a, b) => a - b);
    const endsNs = [...sorted.slice(0, 1), ...sorted.slice(-1)].map((us) => originNs + us * 1000);
    return files
      .flatMap(({ path }) => {
        // The second and third parts of a log's path are its node and its file name.
        const [, node = '', file = ''] = path.split('/');
        if (!logFiles.includes(file)) return [];
        const lines = endsNs.flatMap((atNs) => linesAt(path, atNs));
        // The two reads may overlap. A line's `end`, its offset in the file, identifies it.
        return Array.from(new Map(lines.map((line) => [line.end, line])).values(), (line) => ({
          timeUs: toUs(line.timeNs - originNs),
          node: textOfLine(node, 40),
          text: textOfLine(stripVTControlCharacters(line.text).replaceAll('\t', ' '), 400),
        }));
      })
      .toSorted((a, b) => a.timeUs - b.timeUs);
  };
}
