import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { generatedScenarioIn, writeGeneratedScenario } from './generated-scenario.ts';

function folderWith(call: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-scenario-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const statements = [{ call: call as 'step', args: ['kill:all'] }];
  writeGeneratedScenario(folder, { name: 'lost-write', repeat: 2, statements });
  return folder;
}

test('trusts a generated scenario until it is edited', () => {
  const folder = folderWith('step');
  expect(generatedScenarioIn(folder)).toBe(join(folder, 'scenario.ts'));
  appendFileSync(join(folder, 'scenario.ts'), 'other();');
  expect(generatedScenarioIn(folder)).toBeUndefined();
});

test('rejects data with an unknown call', () => {
  expect(() => generatedScenarioIn(folderWith('other'))).toThrow('statements.0');
});
