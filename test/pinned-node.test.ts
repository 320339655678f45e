/** `npm ci` where the pinned Node cannot be installed, or does not start. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, test } from 'vitest';

const root = join(import.meta.dirname, '..');
const script = 'scripts/pinned-node/check.js';

let checkout: string;
let pinnedNode: string;
beforeEach(() => {
  checkout = fs.mkdtempSync(join(tmpdir(), 'dsp-pinned-node-'));
  pinnedNode = join(checkout, 'node_modules/.bin/node');
  fs.mkdirSync(join(checkout, 'node_modules/.bin'), { recursive: true });
  fs.cpSync(join(root, script), join(checkout, script));
});
afterEach(() => fs.rmSync(checkout, { recursive: true }));

function check(neededMajor: number) {
  const manifest = { type: 'module', optionalDependencies: { node: `${neededMajor}.0.0` } };
  fs.writeFileSync(join(checkout, script, '../package.json'), JSON.stringify(manifest));
  return execa(process.execPath, [script], { cwd: checkout, reject: false });
}

test('npm goes on if the pinned Node fails to install', () => {
  const { packages } = JSON.parse(fs.readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, object>;
  };
  expect(packages['node_modules/node']).toMatchObject({ dev: true, optional: true });
});

test('a pinned Node that starts is kept, whatever Node runs npm', async () => {
  fs.symlinkSync(process.execPath, pinnedNode);
  expect(await check(99)).toMatchObject({ exitCode: 0, stdout: '', stderr: '' });
  expect(fs.existsSync(pinnedNode)).toBe(true);
});

test("one that does not start makes way for the machine's own", async () => {
  fs.writeFileSync(pinnedNode, '#!/no/such/loader\n', { mode: 0o755 });
  expect(await check(24)).toMatchObject({ exitCode: 0, stderr: '' });
  expect(fs.existsSync(pinnedNode)).toBe(false);
});

test('without it, a Node that is too old is named', async () => {
  const { exitCode, stderr } = await check(99);
  expect(stderr).toContain(`Node ${process.versions.node} is too old\n  hint: install Node 99`);
  expect(exitCode).toBe(69);
});
