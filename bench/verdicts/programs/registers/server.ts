/** A store of registers on one node. Later writes soon hide the one that its bug loses. */
import { openJournal } from '../shared/journal.ts';
import { serveRegisters, type Write } from '../shared/registers.ts';

const journal = openJournal<Write>();
const bug = process.env['BUG'];
const losesLastWrite =
  bug === 'loses-last-write' || (bug === 'loses-from-third-start' && countStart() >= 3);
if (losesLastWrite) console.log(`starting without ${JSON.stringify(journal.records.slice(-1))}`);
serveRegisters(losesLastWrite ? { ...journal, records: journal.records.slice(0, -1) } : journal);

/** Returns the number of starts on this disk, with this one. */
function countStart(): number {
  const starts = openJournal<'start'>('starts');
  starts.append('start');
  return starts.records.length + 1;
}
