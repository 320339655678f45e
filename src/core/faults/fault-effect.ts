/** Reads from the history what each fault did, or why it hit nothing, and describes it in words. */
import { evidenceOf } from './evidence.ts';
import { fields } from '../data/fields.ts';
import { type Entry, isNemesis, type ProcessId } from '../history/entry.ts';
import { grouped } from '../text/numbers.ts';
import { namesFlippedBit, namesTruncation } from './damage-text.ts';

/** Why an injected fault hit nothing, such as a partition of links that carried no traffic. */
export interface FaultMiss {
  readonly why: string;
  /** No node wrote to its data folder, which is all that disk faults can reach. */
  readonly dataFolderUnused: boolean;
}

/**
 * The faults that hit nothing, by the index of the entry that completes their `start`. `marks` are
 * the history's entries that are not a client's.
 *
 * A `start` records its effect as `pending`, and the next `stop` of that nemesis has the measured
 * effect. Until then the fault counts as missed. Faults without a recorded effect are not listed:
 * kills need none, and older runs have none.
 */
export function missedFaults(marks: Iterable<Entry>): ReadonlyMap<number, FaultMiss> {
  const missed = new Map<number, FaultMiss>();
  // By nemesis: the index of its `start` whose effect is still pending.
  const pending = new Map<ProcessId, number>();
  for (const { index, process, type, f, value } of marks) {
    if (!isNemesis(process) || type === 'invoke') continue;
    const { effect } = fields(value);
    const startIndex = pending.get(process);
    pending.delete(process);
    if (f === 'start' && effect === 'pending') {
      pending.set(process, index);
      missed.set(index, { why: 'its effect could not be measured', dataFolderUnused: false });
    } else if (f === 'stop' && startIndex !== undefined) {
      const { hit, why, dataFolderUnused } = fields(effect);
      if (hit === true) missed.delete(startIndex);
      else if (typeof why === 'string')
        missed.set(startIndex, { why, dataFolderUnused: dataFolderUnused === true });
    }
  }
  return missed;
}

/** A fault's effects by node, from the value of the entry that confirms the fault. */
export function effectsIn(value: unknown): Record<string, unknown> {
  const { after, struck, diskCalls } = evidenceOf(value);
  return diskCalls ?? { ...after, ...struck };
}

/**
 * Describes an effect on a disk, clock, name or address. Undefined for a mere state, such as
 * `dead`, and for the evidence of a custom nemesis.
 */
export function effectText(effect: unknown): string | undefined {
  if (typeof effect === 'string' && namesFlippedBit(effect)) return `${effect} flipped`;
  if (typeof effect === 'string') return namesTruncation(effect) ? effect : undefined;
  const {
    bytesLost,
    aheadMsMin: min,
    aheadMsMax: max,
    rate,
    syncMs,
    errors,
    isFull,
    resolves,
    peer,
    oldAddress,
    newAddress,
  } = fields(effect);
  const { failedCall, hungCall, path, bytesDropped } = fields(effect);
  if (typeof hungCall === 'string') return `${hungCall} hangs`;
  if (typeof failedCall === 'string') {
    const dropped = bytesDropped ? `, and dropped ${grouped(Number(bytesDropped))} bytes` : '';
    return `one ${failedCall} of ${String(path)} failed with EIO${dropped}`;
  }
  const { of, lasting } = fields(errors);
  if (typeof bytesLost === 'number') return lossText([effect]);
  if (typeof of === 'string') return `${lasting === true ? 'every' : 'one'} ${of} fails`;
  if (isFull === true) return 'the disk is full';
  if (typeof syncMs === 'number') return `a sync takes ${Math.round(syncMs)} ms`;
  if (typeof resolves === 'boolean') {
    const meanwhile = typeof peer === 'string' ? ` while ${peer} restarts` : '';
    return `down, and its name ${resolves ? 'resolves' : 'does not resolve'}${meanwhile}`;
  }
  if (typeof newAddress === 'string') return `moved from ${String(oldAddress)} to ${newAddress}`;
  // What remains is a clock fault: the range of its offset, and its speed.
  if (typeof min !== 'number' || typeof max !== 'number') return undefined;
  const [unit, msPerUnit] = Math.max(-min, max) < 10_000 ? ['ms', 1] : ['s', 1000];
  const offset = [...new Set([Math.round(min / msPerUnit), Math.round(max / msPerUnit)])].join(
    ' to ',
  );
  const speed = typeof rate === 'number' ? Number(rate.toFixed(3)) : 1;
  return `off by ${offset} ${unit}${speed === 1 ? '' : `, at ${speed} times the speed`}`;
}

/** The sum of what a power failure did to these disks; undefined for other faults. */
export function lossText(effects: readonly unknown[]): string | undefined {
  const losses = effects.map(fields).filter(({ bytesLost }) => typeof bytesLost === 'number');
  if (losses.length === 0) return undefined;
  const bytes = losses.reduce((sum, { bytesLost }) => sum + (bytesLost as number), 0);
  const [lost, restored] = ['filesLost', 'filesRestored'].map((field) =>
    filesText(losses.flatMap((loss) => (Array.isArray(loss[field]) ? loss[field] : []))),
  );
  const gone = [
    ...(bytes === 0
      ? []
      : [`${grouped(bytes)} unsynced bytes${losses.length > 1 ? ' in all' : ''}`]),
    ...(lost === undefined ? [] : [lost]),
  ];
  const parts = [
    ...(gone.length === 0 ? [] : [`lost ${gone.join(' and ')}`]),
    ...(restored === undefined ? [] : [`brought back ${restored}`]),
  ];
  const assumption = syncRemark(losses);
  if (parts.length === 0) return `lost 0 unsynced bytes${assumption}`;
  const missesSyncs = losses.some(({ missesSyncfs }) => missesSyncfs === true);
  return `${parts.join(', ')}${missesSyncs ? ' (sync and syncfs do not count on this host: see dsp doctor)' : assumption}`;
}

/** Whether a power failure has removed files from this disk, or brought some back. */
export function changesFiles(effect: unknown): boolean {
  const { filesLost, filesRestored } = fields(effect);
  return [filesLost, filesRestored].some((files) => Array.isArray(files) && files.length > 0);
}

/** Why a power loss may have lost less than the node had left unsynced. */
function syncRemark(losses: readonly Readonly<Record<string, unknown>>[]): string {
  if (losses.some(({ assumesSyncfs }) => assumesSyncfs === true))
    return ' (a large write-back of mapped pages counted as a syncfs)';
  return losses.some(({ sawSyncfs }) => sawSyncfs === true)
    ? ' (after a sync of the whole disk, which any program on the host can cause)'
    : '';
}

function filesText(files: readonly unknown[]): string | undefined {
  const names = [...new Set(files.map(String))];
  if (names.length === 0) return undefined;
  if (names.length === 1) return `the file ${names[0]}`;
  return names.length === 2 ? `the files ${names.join(' and ')}` : `${files.length} files`;
}
