/** A store of registers that crashes after some of its starts, but serves clients until then. */
import { openJournal } from '../../programs/shared/journal.ts';
import { serveRegisters, type Write } from '../../programs/shared/registers.ts';

const crashAfterMs = Number(process.env['CRASH_AFTER_MS']);

const starts = openJournal<'start'>('starts');
const earlierStarts = starts.records.length;
starts.append('start');
if (earlierStarts > 0 && earlierStarts <= Number(process.env['CRASHES']))
  setTimeout(() => process.exit(3), crashAfterMs);
serveRegisters(openJournal<Write>());
