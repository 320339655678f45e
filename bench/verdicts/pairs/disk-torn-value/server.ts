/** Keeps each value as the first line of a file. The correct version writes a draft first. */
import * as fs from 'node:fs';
import type { Value } from 'dsp-harness';
import { serve } from '../../programs/shared/serve.ts';

process.chdir(process.env['DATA']!);
const folder = fs.openSync('.', 'r');
// A killed process may have left its last change unsynced.
for (const name of fs.readdirSync('.')) fs.appendFileSync(name, '', { flush: true });
fs.fsyncSync(folder);

/** Named like a value, so that both versions have the same crash points. */
const draft = '999999999.value';

serve<{ readonly key: string; readonly value?: Value }>(({ key, value }, reply) => {
  const name = `${key}.value`;
  const exists = fs.statSync(name, { throwIfNoEntry: false }) !== undefined;
  if (value === undefined) return reply(200, exists ? read(name) : null);
  if (exists && process.env['BUG'] === 'overwrites') {
    write(name, 'r+', value);
  } else {
    write(draft, 'w', value);
    fs.renameSync(draft, name);
    fs.fsyncSync(folder);
  }
  reply(200, true);
});

/** Short lines are filled up, so that a small value never changes the size of its file. */
function write(name: string, flag: string, value: Value): void {
  fs.writeFileSync(name, `${value}\n`.padEnd(64), { flag, flush: true });
}

function read(name: string): Value {
  const [line = ''] = fs.readFileSync(name, 'utf8').split('\n');
  return /^-?\d+$/.test(line) ? Number(line) : line;
}
