/** A store of registers that gives each write a ticket, which must never go back. */
import { openJournal } from '../shared/journal.ts';
import { serveRegisters, type Write } from '../shared/registers.ts';

const { BUG: bug, DOTTED: isDotted } = process.env;
const writes = openJournal<Write>();
const tickets = openJournal<number>('tickets');
let ticket = tickets.records.at(-1) ?? 0;

if (bug === 'late-sync')
  setInterval(() => {
    if (ticket > 0) tickets.append(ticket);
  }, 500);

function issueTicket(): void {
  ticket += 1;
  if (bug !== 'late-sync') tickets.append(ticket);
  // The second part should count up to 19.
  const place = bug === 'wraps-early' ? (ticket % 20) % 11 : ticket % 20;
  console.log(`issued ticket ${isDotted ? `${Math.floor(ticket / 20)}.${place}` : ticket}`);
}

serveRegisters({
  records: writes.records,
  append(write) {
    writes.append(write);
    issueTicket();
  },
});
