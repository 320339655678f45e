/**
 * Writes all values to one of three folders in turn. The newest is the one with the latest
 * modification time, so a crash image without the times of its folders would seem to lose a write.
 */
import * as fs from 'node:fs';
import type { Value } from 'dsp-harness';
import { serve } from '../../programs/shared/serve.ts';

process.chdir(process.env['DATA']!);
const timeOf = (folder: string): number => Math.round(fs.statSync(folder).mtimeMs / 1000);
// A killed process may have left its last rename unsynced.
sync('.');
const newest = fs
  .readdirSync('.')
  .filter((name) => name.startsWith('copy-'))
  .toSorted((a, b) => timeOf(a) - timeOf(b))
  .at(-1);
let version = newest === undefined ? 0 : timeOf(newest);
const values = newest === undefined ? {} : read(newest);

serve<{ readonly key: string; readonly value?: Value }>(({ key, value }, reply) => {
  if (value === undefined) return reply(200, values[key] ?? null);
  values[key] = value;
  try {
    save();
  } catch (error) {
    console.error(error);
    process.exit(1);
  }
  reply(200, true);
});

function save(): void {
  version += 1;
  const oldest = `copy-${version % 3}`;
  fs.rmSync('draft', { recursive: true, force: true });
  if (fs.existsSync(oldest)) fs.renameSync(oldest, 'draft');
  else fs.mkdirSync('draft');
  sync('.');
  const flush = process.env['BUG'] !== 'unsynced-copy';
  fs.writeFileSync('draft/values', JSON.stringify(values), { flush });
  // A counter, unlike the clock, never repeats a time or goes back.
  fs.utimesSync('draft', version, version);
  sync('draft');
  fs.renameSync('draft', oldest);
  sync('.');
}

function read(folder: string): Record<string, Value> {
  try {
    return JSON.parse(fs.readFileSync(`${folder}/values`, 'utf8')) as Record<string, Value>;
  } catch {
    return {};
  }
}

function sync(path: string): void {
  const folder = fs.openSync(path, 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}
