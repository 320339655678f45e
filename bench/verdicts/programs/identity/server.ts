/** A store of registers that writes its identity in its first start, and needs it in each one. */
import { readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { openJournal } from '../shared/journal.ts';
import { serveRegisters } from '../shared/registers.ts';

const { DATA, BUG, SETTINGS } = process.env;
const identity = `${DATA}/identity`;

if (!statSync(identity, { throwIfNoEntry: false })) {
  const path = BUG === 'written-in-place' ? identity : `${identity}.new`;
  writeFileSync(path, JSON.stringify({ id: crypto.randomUUID() }), {
    flush: BUG !== 'never-synced',
  });
  renameSync(path, identity);
}
console.log('identity:', JSON.parse(readFileSync(identity, 'utf8')));
if (SETTINGS !== undefined) console.log('settings:', JSON.parse(readFileSync(SETTINGS, 'utf8')));
serveRegisters(openJournal());
