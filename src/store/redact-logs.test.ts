import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { redactionScope, redactor } from '../redaction/current.ts';
import { redactLogs } from './redact-logs.ts';

const start = 'binary \u00ff\r\n'.repeat(10_000);
const filesWith = (value: string): string[] => {
  const head = `${start}password=${value}\r\n`;
  return [`${head}end`, `1 ${start.length}\n2 ${head.length}\n3 ${head.length + 3}\n`];
};

test.each([
  ['commit', '[secret-1]'],
  ['undo', 'voil\u00c3\u00a0\u00c3\u009fx'],
] as const)('after %s a log has its other bytes, and matching stamps', (end, value) => {
  using _ = redactionScope();
  const folder = mkdtempSync(join(tmpdir(), 'dsp-logs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const node = join(folder, 'nodes/n1');
  mkdirSync(node, { recursive: true });
  const [log, times] = filesWith('voil\u00c3\u00a0\u00c3\u009fx');
  writeFileSync(join(node, 'stderr.log'), log!, 'latin1');
  writeFileSync(join(node, 'stderr.times'), times!);
  for (const file of redactLogs(folder)) file[end]();
  const files = readdirSync(node).map((name) => readFileSync(join(node, name), 'latin1'));
  expect(files).toEqual(filesWith(value));
});

test("the copy of a scenario loses a secret that only a node's start has revealed", () => {
  using _ = redactionScope();
  const folder = mkdtempSync(join(tmpdir(), 'dsp-logs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'scenario.ts');
  writeFileSync(path, "await logIn('ab12cd34');\n");
  redactor().addVariables({ ADMIN_PASSWORD: 'ab12cd34' }, 'project');
  for (const file of redactLogs(folder)) file.commit();
  expect(readFileSync(path, 'utf8')).toBe("await logIn('[secret-1]');\n");
});
