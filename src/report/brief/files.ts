/** Lists the files that the suspect faults changed, or at which they hit. */
import { fields } from '../../core/data/fields.ts';
import { parseCrashPoint } from '../../core/faults/crash-point.ts';
import { effectText } from '../../core/faults/fault-effect.ts';
import type { Fault } from '../../core/faults/timeline.ts';
import { durationText } from '../../core/text/duration.ts';
import { grouped } from '../../core/text/numbers.ts';
import { nsPerMs } from '../../core/time.ts';
import { type BriefFile, briefTime, type FindingBrief } from './model.ts';
import { effectsOfFault, faultTimeNs, killAfterWrite } from './suspect-faults.ts';

const filesMax = 12;
const changesMax = 2;

/** In the order of `suspects`. Within a fault, the files of `nodes` come first. */
export function concernedFiles(
  suspects: readonly Fault[],
  nodes: readonly string[],
  faults: readonly Fault[],
): Pick<FindingBrief, 'files' | 'fileNotes'> {
  const files = suspects.flatMap((fault) => [
    ...Object.entries(effectsOfFault(fault))
      .toSorted(([a], [b]) => Number(nodes.includes(b)) - Number(nodes.includes(a)))
      .flatMap(([node, effect]) => changedFiles(fault, node, effect, faults)),
    ...fileAtKill(fault),
  ]);
  const more = files.splice(filesMax).length;
  return {
    files,
    fileNotes: [...(more > 0 ? [`Further changed files: ${more}.`] : []), ...modelNotes(suspects)],
  };
}

function changedFiles(
  fault: Fault,
  node: string,
  effect: unknown,
  faults: readonly Fault[],
): BriefFile[] {
  const common = { timeNs: faultTimeNs(fault), nodes: node };
  const { changes, path, bytesLost } = fields(effect);
  if (!Array.isArray(changes)) {
    const change = effectText(effect);
    const isOfFiles =
      typeof path === 'string' || Number(bytesLost) > 0 || typeof effect === 'string';
    return change && isOfFiles
      ? [{ ...common, path: typeof path === 'string' ? path : '', change }]
      : [];
  }
  const byFile = Map.groupBy(changes.map(fields), ({ file }) => String(file));
  return Array.from(byFile, ([file, same]) => {
    const ageMs = Math.max(...same.map((each) => Number(each['ageMs'])));
    const kill = killAfterWrite(fault, node, ageMs, faults);
    const parts = [
      ...same.slice(0, changesMax).map(changeWords),
      same.length > changesMax && `and ${same.length - changesMax} more`,
      ageMs >= 0 && `unsynced for ${durationText(ageMs * nsPerMs)}`,
      kill && `since before the crash at ${briefTime(faultTimeNs(kill))}`,
    ];
    return { ...common, path: file, change: parts.filter(Boolean).join(', ') };
  });
}

function changeWords({ kind, start, end }: Readonly<Record<string, unknown>>): string {
  const from = grouped(Number(start));
  const to = grouped(Number(end));
  switch (kind) {
    case 'cut':
      return `cut from ${to} to ${from} bytes`;
    case 'zeroed':
      return `bytes ${from}–${to} are zeros`;
    case 'reverted':
      return `bytes ${from}–${to} have their old content`;
    case 'truncation-undone':
      return `its truncation from ${to} to ${from} bytes is undone`;
    case 'extension-undone':
      return `its extension from ${from} to ${to} bytes is undone`;
    case 'name-lost':
      return 'its new directory entry is lost';
    case 'name-restored':
      return 'the removed or replaced file is back';
    default:
      return String(kind);
  }
}

/** A kill takes nothing from a file, but may leave its update half done. */
function fileAtKill(fault: Fault): BriefFile[] {
  const { at, crash, point, reachedBy = [] } = fault.evidence;
  const parsed = parseCrashPoint(String(at));
  if (crash !== 'kill' || point === undefined || parsed === undefined || parsed.call === 'line')
    return [];
  const change = `left as it was just ${point}`;
  return [{ timeNs: faultTimeNs(fault), nodes: reachedBy.join(', '), path: parsed.files, change }];
}

const modelNames = new Map([
  ['posix', 'POSIX allows this outcome, though ext4 and XFS are not known to produce it'],
  ['xfs', 'XFS can produce this outcome'],
  ['ext4', 'ext4 can produce this outcome'],
  ['both', 'ext4 and XFS can produce this outcome'],
]);

/** Names the narrowest model among the losses. */
function modelNotes(suspects: readonly Fault[]): string[] {
  const models = new Set(
    suspects
      .flatMap((fault) => Object.values(effectsOfFault(fault)))
      .map((loss) => fields(loss)['model']),
  );
  const [, text] = [...modelNames].find(([model]) => models.has(model)) ?? [];
  return text === undefined
    ? []
    : [`Power losses are emulated, and discard only unsynced data; ${text}.`];
}
