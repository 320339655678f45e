/** A durable store of sets on one node. */
import { openJournal } from '../shared/journal.ts';
import { serve } from '../shared/serve.ts';

/** Without an element, it is a read. */
interface Request {
  readonly set: string;
  readonly element?: number;
}
type Addition = Required<Request>;

const bug = process.env['BUG'];
if (bug === 'next-cannot-start' && process.argv.includes('--next')) {
  console.error('unsupported journal format');
  process.exit(1);
}

const journal = openJournal<Addition | 'started'>();
journal.append('started');
const additions = journal.records.filter((record) => record !== 'started');
const restarts = journal.records.length - additions.length;

const sets = new Map<string, number[]>();
for (const addition of additions) add(addition);

// The load has moved on from these sets, so it does not notice what happens to them.
const recentRecords = journal.records.slice(journal.records.lastIndexOf('started')).slice(-80);
const recentSets = new Set(
  recentRecords.flatMap((record) => (record === 'started' ? [] : record.set)),
);
const oldSets = new Set(sets.keys().filter((set) => /^\d+$/.test(set) && !recentSets.has(set)));

// The next restart repairs this, as a snapshot from a healthy peer would.
if (bug === 'forgets' && restarts === 2) {
  for (const set of oldSets) sets.delete(set);
  console.log(`serving without ${oldSets.size} old sets`);
}

let writes = 0;
serve<Request>(({ set, element }, reply) => {
  if (element === undefined) {
    const isUnreadable = bug === 'old-unreadable' && oldSets.has(set);
    return isUnreadable ? reply(500, 'the data file is corrupt') : reply(200, sets.get(set) ?? []);
  }
  journal.append({ set, element });
  add({ set, element });
  // Go's race detector prints its report, and lets the program continue.
  if (++writes === 20)
    console.error(bug === 'race' ? 'WARNING: DATA RACE' : 'data race detection is on');
  reply(200, null);
});

function add({ set, element }: Addition): void {
  if (!sets.has(set)) sets.set(set, []);
  sets.get(set)!.push(element);
}
