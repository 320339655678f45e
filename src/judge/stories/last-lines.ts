/** Quotes the last lines that a node logged before it exited unexpectedly. */
import { stripVTControlCharacters } from 'node:util';
import { fields } from '../../core/data/fields.ts';
import { eachEntry, marksIn } from '../../core/history/entry-columns.ts';
import { isNemesis } from '../../core/history/entry.ts';
import { openings, quotation, quotedLengthMax } from '../../core/text/quoted-lines.ts';
import type { CheckInput } from '../../core/seams/checker.ts';
import { nsPerMs } from '../../core/time.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { withoutFloods } from '../../core/text/floods.ts';
import { evidenceOf } from '../../core/faults/evidence.ts';

const linesMax = 5;
/** Logs are stamped at intervals, so the last lines may seem later than the exit. */
const stampDelayNsMax = 250 * nsPerMs;

/** Empty for other findings, and for a node that printed nothing. */
export function lastLines({ type, entries }: Finding, { history, logs }: CheckInput): string[] {
  if (type !== 'unexpected-exit' || entries[0] === undefined) return [];
  const exit = eachEntry(history, entries[0]).next().value;
  const { node } = fields(exit?.value);
  if (exit === undefined || typeof node !== 'string') return [];
  // Healing may restart the node, which then writes to the same log. So the quote ends before that.
  const healing = marksIn(history).find(
    ({ index, process, type, f }) =>
      index > exit.index && isNemesis(process) && type === 'invoke' && f === 'stop',
  );
  const untilNs = Math.min(exit.timeNs + stampDelayNsMax, (healing?.timeNs ?? Infinity) - 1);
  // What the node logged before its last crash belongs to an earlier start.
  const crash = marksIn(history).findLast(
    ({ index, f, value }) =>
      index < exit.index &&
      f === 'start' &&
      evidenceOf(value).after?.[node] === 'dead' &&
      evidenceOf(value).call === undefined,
  );
  const sinceNs = history.header.originNs + (crash?.timeNs ?? -Infinity);
  const lines = (logs?.() ?? [])
    .filter((log) => log.node === node)
    // Of lines with the same stamp, those of stderr come last.
    .toSorted((a, b) => b.file.localeCompare(a.file))
    .flatMap((log) => log.until?.(history.header.originNs + Math.max(exit.timeNs, untilNs)) ?? [])
    .filter(({ timeNs }) => timeNs >= sinceNs)
    .toSorted((a, b) => a.timeNs - b.timeNs)
    .map(({ text }) => stripVTControlCharacters(withoutFloods(text)).replaceAll(/\s+/g, ' ').trim())
    // Drops lines without any letter, and filler.
    .filter((text, i, all) => /\p{L}/u.test(text) && !isFiller(text, all[i - 1] ?? ''))
    .slice(-linesMax)
    .map((text) => shortened(text, quotedLengthMax));
  return lines.length === 0 ? [] : [quotation(openings.lastLines(node), lines)];
}

/**
 * Whether the line is a further frame of a stack, or Node's version after a crash. These would
 * displace the message.
 */
const isFiller = (text: string, previous: string): boolean =>
  (text.startsWith('at ') && previous.startsWith('at ')) || /^Node\.js v\d/.test(text);
