/** What a fault did to each node, in words, from the evidence in the history. */
import { fields } from './fields.ts';

/** By node, from the value of the entry that confirms the fault. */
export function effectsIn(value: unknown): Record<string, unknown> {
  const { after, struck } = fields(fields(value)['evidence']);
  return { ...fields(after), ...fields(struck) };
}

/** Undefined for a mere state, such as `dead`, and for the evidence of a user's nemesis. */
export function effectText(effect: unknown): string | undefined {
  if (typeof effect === 'string')
    return effect.startsWith('bit ') ? `${effect} flipped` : undefined;
  const {
    bytesLost,
    aheadMsMin: min,
    aheadMsMax: max,
    rate,
    syncMs,
    errors,
    isFull,
  } = fields(effect);
  const { of, lasting } = fields(errors);
  if (typeof bytesLost === 'number') return `lost ${bytesLost} unsynced bytes`;
  if (typeof of === 'string') return `${lasting === true ? 'every' : 'one'} ${of} fails`;
  if (isFull === true) return 'the disk is full';
  if (typeof syncMs === 'number') return `a sync takes ${Math.round(syncMs)} ms`;
  if (typeof min !== 'number' || typeof max !== 'number') return undefined;
  const offset = [...new Set([Math.round(min), Math.round(max)])].join(' to ');
  const speed = typeof rate === 'number' ? Number(rate.toFixed(3)) : 1;
  return `off by ${offset} ms${speed === 1 ? '' : `, at ${speed} times the speed`}`;
}
