/** A node's term, vote and entries, in one file of checksummed lines. */
import fs from 'node:fs';
import { promisify } from 'node:util';
import type { Command } from './machine/machine.ts';
import { traits } from './traits.ts';

export interface LogEntry {
  readonly term: number;
  readonly command?: Command;
}

/** The entries from `at` on are replaced. */
interface Change {
  readonly term: number;
  readonly vote: string | undefined;
  readonly at: number;
  readonly entries: readonly LogEntry[];
}

const folder = process.env['DATA']!;
const path = `${folder}/journal`;

function checksumOf(text: string): string {
  let sum = 0;
  for (let i = 0; i < text.length; i++) sum = (sum * 31 + text.codePointAt(i)!) % 99_999_989;
  return String(sum).padStart(8, '0');
}

function readLines(): string[] {
  try {
    return fs.readFileSync(path, 'latin1').split('\n').slice(0, -1);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT' || traits.ignoresReadErrors) return [];
    throw error;
  }
}

let lastStore = Promise.resolve();

function store(file: number, text: string): unknown {
  const line = `${checksumOf(text)}${text}\n`;
  if (traits.syncsInBackground)
    return (lastStore = lastStore.then(async () => {
      await promisify(fs.appendFile)(file, line);
      await promisify(fs.fsync)(file);
    }));
  const append = (): void => fs.appendFileSync(file, line);
  if (traits.writeAfterMs) return setTimeout(append, traits.writeAfterMs);
  append();
  if (traits.syncAfterMs) return syncLater(file, traits.syncAfterMs);
  return traits.disk === 'unsynced' || fs.fsyncSync(file);
}

let pendingSync: NodeJS.Timeout | undefined;

function syncLater(file: number, delayMs: number): void {
  pendingSync ??= setTimeout(() => {
    pendingSync = undefined;
    fs.fsyncSync(file);
  }, delayMs);
}

export class Log {
  term = 0;
  vote: string | undefined;
  readonly entries: LogEntry[] = [];
  /** How many of the entries are on the disk. */
  stored = 0;
  readonly #file: number | undefined;

  constructor() {
    if (traits.disk === 'none') return;
    let intactBytes = 0;
    for (const line of readLines()) {
      if (checksumOf(line.slice(8)) !== line.slice(0, 8)) {
        // A power loss leaves zeros. Other damage may hide entries that the node has confirmed.
        if (line.includes('\0') || traits.padsGaps) break;
        throw new Error('the journal is damaged');
      }
      this.#take(JSON.parse(line.slice(8)) as Change);
      intactBytes += line.length + 1;
    }
    this.stored = this.entries.length;
    this.#file = fs.openSync(path, 'a');
    fs.ftruncateSync(this.#file, intactBytes);
    fs.fsyncSync(this.#file);
    fs.fsyncSync(fs.openSync(folder, 'r'));
  }

  /** Also stores the term and the vote. An error of the disk ends the process. */
  async write(at = this.entries.length, entries: readonly LogEntry[] = []): Promise<void> {
    const change = { term: this.term, vote: this.vote, at, entries };
    this.#take(change);
    const { length } = this.entries;
    try {
      if (this.#file !== undefined) await store(this.#file, JSON.stringify(change));
    } catch (error) {
      console.error(error);
      process.exit(1);
    }
    this.stored = length;
  }

  termAt(length: number): number | undefined {
    return length === 0 ? 0 : this.entries[length - 1]?.term;
  }

  #take({ term, vote, at, entries }: Change): void {
    this.term = term;
    this.vote = vote;
    this.entries.length = at;
    for (const entry of entries) this.entries.push(entry);
  }
}
