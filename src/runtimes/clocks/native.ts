/** Puts the compiled `native.c` into this user's cache, from where it is loaded and executed. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateSync } from 'node:zlib';
import { cachedTemplate } from '../../core/host/template-cache.ts';
import { launcherName } from './messages.ts';
import { nativeCode } from './native-code.ts';

/** Returns the path of the cached file, which is both the tracer's addon and the launcher. */
export async function nativeFile(): Promise<string> {
  const folder = await cachedTemplate('clocks', nativeCode, async (into) => {
    mkdirSync(into);
    const bytes = inflateSync(Buffer.from(nativeCode, 'base64'));
    writeFileSync(join(into, launcherName), bytes, { mode: 0o700 });
  });
  return join(folder, launcherName);
}
