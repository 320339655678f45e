/** Removes the snapshot folder when standard input ends, which means that dsp has died. */
import { rmSync } from 'node:fs';
import { text } from 'node:stream/consumers';

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {});

await text(process.stdin).catch(() => '');
// A copy may still be writing into the folder.
rmSync(process.argv[2]!, { recursive: true, force: true, maxRetries: 10 });
