/** docs/guides/actions.md and docs/guides/custom-workloads.md as their reader uses them. */
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { filesIn } from '../support/document.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const config = filesIn('docs/guides/actions.md')('dsp.config.ts');

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject([]);
  project.write('package.json', '{ "type": "module" }');
  project.write('numbers-grow.ts', filesIn('docs/guides/custom-workloads.md')('numbers-grow.ts'));
});
afterAll(() => project[Symbol.dispose]());

test('the workload has no type error under the strictest settings', async () => {
  project.write('dsp.config.ts', config);
  expect(await project.typeErrors('dsp.config.ts')).toBe('');
});

test('an unknown action, strings for ids and the wrong type of key are type errors', async () => {
  const wrong = {
    'name.ts': config.replace('once: { deposit', 'once: { deposits'),
    'ids.ts': config.replace("'SELECT amount FROM entries'", "() => ['1']"),
    'key.ts': config.replace('/wallets/${key}/', '/wallets/${key.length}/'),
  };
  for (const [name, text] of Object.entries(wrong)) {
    project.write(name, text);
    expect(await project.typeErrors(name)).toContain(name);
  }
  project.write('names.ts', wrong['key.ts'].replace('system: shop,', "keys: ['ann', 'bob'],"));
  expect(await project.typeErrors('names.ts')).toBe('');
});

test('the checker compiles, and tells growing numbers from falling ones', async () => {
  expect(await project.typeErrors('numbers-grow.ts')).toBe('');
  const program = `
    import { checkHistory } from 'dsp-harness';
    import { numbersGrow } from './numbers-grow.ts';
    const invoice = (value) => ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'invoice', value }));
    for (const numbers of [[1, 2], [2, 1], []])
      console.log((await checkHistory(numbersGrow, numbers.flatMap(invoice))).verdict.verdict);`;
  project.write('try.js', program);
  const { stdout } = await execa(process.execPath, ['try.js'], { cwd: project.folder });
  expect(stdout.split('\n')).toEqual(['valid', 'invalid', 'unknown']);
});
