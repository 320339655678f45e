/**
 * A store of registers with a file for each key. It also has a hint that it never syncs, and relies
 * on ext4 and XFS not to tear that small write.
 */
import * as fs from 'node:fs';
import type { Value } from 'dsp-harness';
import { serve } from '../shared/serve.ts';

const bug = process.env['BUG'];
const hintBytes = 34;

function sync(path: string): void {
  const file = fs.openSync(path, 'r');
  fs.fsyncSync(file);
  fs.closeSync(file);
}

const read = (path: string): string | undefined =>
  fs.statSync(path, { throwIfNoEntry: false }) ? fs.readFileSync(path, 'latin1') : undefined;

function checkHint(hint = ''): void {
  if (hint.length % hintBytes !== 0) throw new Error(`the hint has ${hint.length} bytes`);
  if (bug === 'zeroed-hint' && hint.includes('\0')) throw new Error('the hint is damaged');
}

function store(path: string, value: Value): void {
  if (process.env['HINT'] === 'true')
    fs.writeFileSync('hint', path.slice(0, hintBytes).padEnd(hintBytes));
  fs.writeFileSync('keys/new', JSON.stringify(value), { flush: true });
  fs.renameSync('keys/new', path);
  // On ext4 and XFS, a sync of the renamed file also stores its name.
  sync(bug === 'unsynced-folder' ? path : 'keys');
}

process.chdir(process.env['DATA']!);
checkHint(read('hint'));
fs.mkdirSync('keys', { recursive: true });
sync('.');
sync('keys');

serve<{ key: string; from?: Value; value?: Value }>(({ key, from, value }, reply) => {
  const path = `keys/${Buffer.from(key).toString('hex').padStart(8, '0')}`;
  const current = JSON.parse(read(path) ?? 'null') as Value | null;
  if (value === undefined) return reply(200, current);
  if (from !== undefined && from !== current) return reply(200, false);
  store(path, value);
  reply(200, true);
});
