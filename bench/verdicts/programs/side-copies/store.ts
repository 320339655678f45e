/** Registers in a journal, with a second copy in shared memory or in a file outside the disk. */
import * as fs from 'node:fs';
import { openJournal } from '../shared/journal.ts';
import { serveRegisters, type Write } from '../shared/registers.ts';

const { BUG: bug, COPY: copy = '', DATA: folder } = process.env;
const isWarm = fs.existsSync(copy);

// While shared memory exists, the machine has not restarted, so zeros cannot come from a crash.
if (isWarm && copy.startsWith('/dev/shm/') && fs.readFileSync(`${folder}/journal`).includes(0))
  throw new Error('the journal has zeros without a reboot');

// A failed sync leaves zeros too, so the next start must be a cold one.
process.on('exit', (code) => {
  if (code !== 0) fs.rmSync(copy, { force: true });
});

const journal = openJournal<Write>();
const copyFile = fs.openSync(copy, 'a');

function readCopy(): Write[] {
  const lines = fs.readFileSync(copy, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as Write);
}

// The bug: nothing is synced, which a start from the copy hides.
const isUnsynced = bug === 'no-sync';
serveRegisters({
  records: isUnsynced && isWarm ? readCopy() : journal.records,
  append(write) {
    const line = `${JSON.stringify(write)}\n`;
    if (isUnsynced) fs.appendFileSync(`${folder}/journal`, line);
    else journal.append(write);
    fs.appendFileSync(copyFile, line);
  },
});
