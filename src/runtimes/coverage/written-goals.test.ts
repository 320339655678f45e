import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../leftovers/temporary-folder.ts';
import { writtenGoals } from './written-goals.ts';

async function goalsIn(files: Readonly<Record<string, string>>): Promise<string[]> {
  using folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, name)), { recursive: true });
    writeFileSync(join(folder.path, name), text);
  }
  return (await writtenGoals([folder.path])).map(({ kind, message }) => `${kind} ${message}`);
}

const imports = "import { sometimes as often, reachable } from 'dsp-harness/assert';\r\n";

test('calls are found under any name, also as a compiler writes them', async () => {
  const goals = await goalsIn({
    'a.ts': `\uFEFF${imports}often(x as boolean, \`one\`); reachable("two");`,
    'lib/b.cjs': "const a = require('dsp-harness/assert'); (0, a.sometimes)(x, 'three');",
  });
  expect(goals).toEqual(['sometimes one', 'reachable two', 'sometimes three']);
});

test('comments, computed messages, other libraries, tests and packages have none', async () => {
  const call = `${imports}reachable('x');`;
  const goals = await goalsIn({
    'a.js': `${imports}// reachable('x')\nreachable(name); reachable(\`\${name}\`);`,
    'b.js': "reachable('x');",
    'a.test.js': call,
    'node_modules/c/index.js': call,
  });
  expect(goals).toEqual([]);
});
