/** What the differential probes cannot compare: the seed and the node's log. */
import { expect, test } from 'vitest';
import { type ProgramOptions, runSource } from '../simulated-program.fixture.ts';

const source = `import fs from 'node:fs';
  const bytes = Buffer.alloc(8);
  fs.readSync(fs.openSync('/dev/urandom'), bytes);
  console.log(bytes.toString('hex'));`;

const drawn = async (options: ProgramOptions): Promise<string[]> =>
  (await runSource(source, options)).log.map((line) => line.slice('n1: '.length));

test('/dev/urandom repeats with the seed, and differs between nodes and seeds', async () => {
  const first = await drawn({ nodes: 2 });
  expect(await drawn({ nodes: 2 })).toEqual(first);
  expect(new Set([...first, ...(await drawn({ seed: 2 }))]).size).toBe(3);
});

test("/dev/stdout is the node's log, and /dev/full has no space", async () => {
  const { log } = await runSource(`import fs from 'node:fs';
    fs.writeFile('/dev/full', 'a', ({ code }) => fs.appendFileSync('/dev/stdout', code + '\\n'));`);
  expect(log).toEqual(['n1: ENOSPC']);
});
