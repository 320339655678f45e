/** A store of registers on one node. Later writes soon hide the one that its bug loses. */
import { openJournal } from '../shared/journal.ts';
import { serveRegisters, type Write } from '../shared/registers.ts';

const journal = openJournal<Write>();
const losesLastWrite = process.env['BUG'] === 'loses-last-write';
if (losesLastWrite) console.log(`starting without ${JSON.stringify(journal.records.slice(-1))}`);
serveRegisters(losesLastWrite ? { ...journal, records: journal.records.slice(0, -1) } : journal);
