/**
 * Reads Porcupine's key-value logs: one EDN map per line, with a get, put or append on a `:key`.
 */
import { nearestHint } from '../../core/text/nearest.ts';
import { isAtEndOfEdn } from './edn.ts';
import { readEdnOperation } from './edn-history.ts';
import type { Scan } from './edn-tokens.ts';
import { errorAtLine, type RawOperation, shortJson } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import { readOperationLines } from './lines.ts';
import type { Pieces } from './pieces.ts';
import { isProse, noteProse } from './prose.ts';
import { quickReader } from './quick/quick-reader.ts';

const functions: readonly unknown[] = ['get', 'put', 'append'];

export function readPorcupineKv(pieces: Pieces, builder: HistoryBuilder): void {
  const { source } = builder;
  const read = (scan: Scan): RawOperation | undefined => {
    const { line } = scan;
    if (isAtEndOfEdn(scan)) return undefined;
    if (isProse(scan.text)) {
      noteProse(builder, scan.text, line);
      return undefined;
    }
    const operation = readEdnOperation(scan);
    if (!isAtEndOfEdn(scan))
      throw errorAtLine(source, line, 'unexpected text after the map of the operation');
    const { key, f } = operation;
    if (key === undefined || key === null) throw errorAtLine(source, line, 'has no :key');
    if (!functions.includes(f))
      throw errorAtLine(
        source,
        line,
        `${typeof f === 'string' ? f : shortJson(f)} is not get, put or append`,
        nearestHint(String(f), functions as readonly string[]),
      );
    return operation;
  };
  const form = { notation: 'edn', isByLine: true, needsKey: true } as const;
  readOperationLines(pieces, builder, read, quickReader(builder.entries, form));
}
