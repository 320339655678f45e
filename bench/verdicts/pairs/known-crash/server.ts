/** A store of registers with a known bug: it cannot start after a kill, which leaves its lock. */
import { rmSync, writeFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { openJournal } from '../../programs/shared/journal.ts';
import { serveRegisters, type Write } from '../../programs/shared/registers.ts';

const lock = join(process.env['DATA']!, 'lock');
if (existsSync(lock)) throw new Error('the data folder is locked');
writeFileSync(lock, '');
process.on('SIGTERM', () => {
  rmSync(lock);
  process.exit(0);
});

// The second bug shows in a start that succeeds, and so only in a later step.
const journal = openJournal<Write>();
serveRegisters(process.env['BUG'] === 'ignores-journal' ? { ...journal, records: [] } : journal);
