/** A store with one file for each key, which it replaces at each write. */
import * as fs from 'node:fs';
import type { Value } from 'dsp-harness';
import { bug } from './bugs.ts';
import * as files from './files.ts';
import { serveStore } from './serve-store.ts';

const cache = new Map<string, Value>();

// The last process may have been killed between a rename and its sync.
files.syncFolder();
serveStore({ get, put });

function get(key: string): Value | undefined {
  const name = fileNameOf(key);
  if (!cache.has(key) && files.exists(name)) cache.set(key, files.readJson(name) as Value);
  return cache.get(key);
}

function put(key: string, value: Value): void {
  const name = fileNameOf(key);
  if (bug === 'overwrites-in-place') files.writeFile(name, JSON.stringify(value));
  else {
    files.writeFile(`${name}.tmp`, JSON.stringify(value));
    fs.renameSync(files.pathOf(`${name}.tmp`), files.pathOf(name));
  }
  if (bug !== 'unsynced-rename') files.syncFolder();
  cache.set(key, value);
}

function fileNameOf(key: string): string {
  return `${encodeURIComponent(key)}.value`;
}
