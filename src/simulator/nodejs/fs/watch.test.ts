/** The lifetime of watchers. Their events are compared with Node.js in test/fixtures/probes. */
import { expect, test } from 'vitest';
import { runSource } from '../simulated-program.fixture.ts';

test.each([
  ["fs.watch('/data')", false],
  ["fs.watch('/data').unref()", true],
  ["fs.watch('/data').unref().ref()", false],
  ["fs.watch('/data').close()", true],
  ["fs.watch('/data', { persistent: false })", true],
  ["fs.watch('/data', { signal: AbortSignal.timeout(5) })", true],
  ["fs.promises.watch('/data').next()", false],
  ["fs.watchFile('/data', () => {})", false],
  ["fs.watchFile('/data', () => {}).unref()", true],
  ["fs.watchFile('/data', () => {}); setTimeout(fs.unwatchFile, 5, '/data')", true],
])('a program exits after %s: %s', async (code, exits) => {
  const { ends, refused } = await runSource(`import fs from 'node:fs'; ${code}`, { forMs: 1000 });
  expect({ ends, refused }).toEqual({ ends: exits ? ['n1: exit code 0'] : [], refused: [] });
});

test("a watcher does not see another node's disk", async () => {
  const source = `import fs from 'node:fs';
    fs.watch('/data', (type, name) => console.log(type, name));
    setTimeout(() => fs.mkdirSync('/data/' + process.env.NODE), 500);`;
  const { log } = await runSource(source, { nodes: 2 });
  expect(log.toSorted()).toEqual(['n1: rename n1', 'n2: rename n2']);
});
