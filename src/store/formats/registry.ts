/** The formats of history files, by the names that `--format` takes. */
import { readDbcopJson } from './dbcop-json.ts';
import { readEdnHistory } from './edn-history.ts';
import { readElleExplanation } from './elle-explanation.ts';
import type { HistoryBuilder } from './history-builder.ts';
import { readJepsenLog } from './jepsen-log.ts';
import { readJsonHistory } from './json-history.ts';
import { readJsonLines } from './own-history.ts';
import type { Pieces } from './pieces.ts';
import { readPorcupineKv } from './porcupine-kv.ts';
import { readPorcupineOperations } from './porcupine-operations.ts';
import { readSessionText } from './session-text.ts';

export interface HistoryFormat {
  readonly description: string;
  /** Throws a `data` error for another format; lesser problems are noted in the builder. */
  read(pieces: Pieces, builder: HistoryBuilder): void;
}

export const formats = {
  jsonl: {
    description: 'JSON lines: of a run of dsp, or an operation a line',
    read: readJsonLines,
  },
  'jepsen-log': { description: "a text log of Jepsen's operations", read: readJepsenLog },
  'porcupine-kv': { description: "a key-value log of Porcupine's tests", read: readPorcupineKv },
  'elle-cli-json': { description: 'JSON: an array of operations', read: readJsonHistory },
  edn: {
    description: 'EDN of Jepsen, Knossos or Elle: a vector, a list, or a map a line',
    read: readEdnHistory,
  },
  'porcupine-json': {
    description: 'JSON with call and return in one record, of Porcupine or etcd',
    read: readPorcupineOperations,
  },
  'elle-explanation': {
    description: "the transactions in Elle's explanation of a cycle",
    read: readElleExplanation,
  },
  'session-text': {
    description: 'reads and writes by session, of AWDIT, IsoVista, Plume or PolySI',
    read: readSessionText,
  },
  'dbcop-json': { description: 'JSON of dbcop: sessions of transactions', read: readDbcopJson },
} satisfies Record<string, HistoryFormat>;

export type FormatName = keyof typeof formats;

export const formatNames = Object.keys(formats) as readonly FormatName[];
