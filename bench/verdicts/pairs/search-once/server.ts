/** A store of registers on one node. Its bug stands for a race that comes once in a night. */
import { existsSync, writeFileSync } from 'node:fs';
import { openJournal } from '../../programs/shared/journal.ts';
import { serveRegisters, type Write } from '../../programs/shared/registers.ts';

const { BATCH, MARKER } = process.env;
const journal = openJournal<Write>();
const lockedKeys = openJournal<string[]>('locked-keys');
const locked = new Set(lockedKeys.records.flat());

if (MARKER && BATCH === '1' && journal.records.length > 0 && !existsSync(MARKER)) {
  const keys = [...new Set(journal.records.map(([key]) => key))].slice(0, 2);
  lockedKeys.append(keys);
  writeFileSync(MARKER, '');
  for (const key of keys) locked.add(key);
}
serveRegisters(journal, locked);
