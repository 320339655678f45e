/**
 * Reads `.jsonl` histories: those of dsp's own runs, recognised by their header, and those of other
 * tools.
 *
 * If a kill of the controller cut off the last line of dsp's own history, that line is dropped and
 * the history is marked as torn.
 */
import { DspError } from '../../core/errors.ts';
import { decodeEntry, decodeHeader } from '../../core/history/codec.ts';
import { migrateSetUpMark } from '../migrations/set-up-mark.ts';
import type { Scan } from './edn-tokens.ts';
import { isTooDeep } from './exact-json.ts';
import { errorAtLine } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import { readJsonHistory } from './json-history.ts';
import { eachLine } from './lines.ts';
import { peek, type Pieces } from './pieces.ts';
import { quickReader } from './quick/quick-reader.ts';

export function readJsonLines(pieces: Pieces, builder: HistoryBuilder): void {
  const { head, all } = peek(pieces, 64);
  if (isDspHistoryHead(head)) readOwnHistory(all, builder);
  else readJsonHistory(all, builder);
}

export const isDspHistoryHead = (head: string): boolean =>
  head.startsWith('{"format":"dsp-history"');

/** Throws for an invalid header; other invalid lines are noted as problems. */
export function readOwnHistory(pieces: Pieces, builder: HistoryBuilder): void {
  const { source, log } = builder;
  const onLine = ({ text, line }: Scan): void => {
    if (line === 1) {
      builder.setHeader(decodeHeader(text, source));
      return;
    }
    try {
      if (isTooDeep(text)) throw errorAtLine(source, line, 'values are nested more than 200 deep');
      builder.addEntry(migrateSetUpMark(decodeEntry(text, source, line)), line);
    } catch (thrown) {
      if (!(thrown instanceof DspError)) throw thrown;
      builder.skipEntry();
      log.unreadable(thrown);
    }
  };
  const form = { notation: 'json', isByLine: true, isOwn: true } as const;
  const last = eachLine(pieces, source, onLine, quickReader(builder.entries, form));
  if (last.line === 1)
    throw errorAtLine(source, 1, 'is not a dsp history: it has no complete first line');
  if (last.rest !== '') builder.setTorn();
}
