/** Registers in one log of JSON lines, with bugs and habits that crash images must get right. */
import * as fs from 'node:fs';
import type { Value } from 'dsp-harness';
import { serve } from '../shared/serve.ts';

const { BUG: bug, DATA: folder, OUTSIDE: outside } = process.env;
// These two paths lie beside the data folder, so no image has them.
const path = outside === 'data' ? `${folder}-log` : `${folder}/log`;
const countPath = `${folder}-count`;

const log = fs.openSync(path, 'a+');
const values = new Map<string, Value>();
let count = 0;
let intactBytes = 0;
for (const line of fs.readFileSync(log, 'utf8').split('\n').slice(0, -1)) {
  try {
    values.set(...(JSON.parse(line) as [string, Value]));
  } catch {
    break;
  }
  count += 1;
  intactBytes += Buffer.byteLength(line) + 1;
}
if (bug !== 'keeps-debris') fs.ftruncateSync(log, intactBytes);
fs.fsyncSync(log);
fs.fsyncSync(fs.openSync(folder!, 'r'));
if (fs.existsSync(countPath) && Number(fs.readFileSync(countPath, 'utf8')) > count)
  throw new Error('the log has lost synced records');
if (outside === 'data') setInterval(() => fs.writeFileSync(`${folder}/alive`, 'yes'), 200);

function sync(): void {
  fs.fsyncSync(log);
  if (outside === 'count') fs.writeFileSync(countPath, String(count));
}

serve<{ readonly key: string; readonly value?: Value }>(({ key, value }, reply) => {
  if (value === undefined) return reply(200, values.get(key) ?? null);
  try {
    fs.appendFileSync(log, `${JSON.stringify([key, value])}\n`);
    count += 1;
    if (bug === 'replies-first') setImmediate(sync);
    else sync();
  } catch (error) {
    console.error(error);
    process.exit(1);
  }
  values.set(key, value);
  reply(200, true);
});
