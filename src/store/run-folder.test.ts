import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Plan } from '../core/model/plan.ts';
import { judgedRun } from '../../test/support/judged-run.ts';
import { readPlan, readVerdict } from './read-run.ts';
import { createRunFolder, writeVerdict } from './run-folder.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-test-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const sample = fileURLToPath(new URL('../../results/sample', import.meta.url));
const write = (plan: object) => writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));

describe('the plan of a recorded run', () => {
  test('is read as it was written', () => {
    const plan: Plan = { ...readPlan(sample), images: { base: 'node:26-slim' } };
    expect(readPlan(createRunFolder(folder, plan, new Date(0)))).toEqual(plan);
  });

  test('names no images when it is older than they are', () => {
    const { images: _, ...older } = readPlan(sample);
    write(older);
    expect(readPlan(folder)).toEqual({ ...older, images: {} });
  });

  test.each([
    ['of another version', { format: 'dsp-plan', version: 2 }, /: version must be 1/],
    ['of something else', { format: 'dsp-verdict', version: 1 }, /: format must be "dsp-plan"/],
  ])('%s is refused', (_, plan, message) => {
    write(plan);
    expect(() => readPlan(folder)).toThrow(message);
  });
});

test('two runs that start in the same millisecond get separate folders', () => {
  const create = (): string => createRunFolder(folder, readPlan(sample), new Date(0));
  expect(new Set([create(), create()]).size).toBe(2);
});

test.each([
  ['not-the-state-of-its-time', 'wrong-snapshot'],
  ['lost-record', 'lost-record'],
])('a recorded finding %s is read as %s', (type, read) => {
  const findings = [{ type, kind: 'safety', summary: 'a read', entries: [1] }] as const;
  writeVerdict(folder, judgedRun({ findings }).verdict);
  expect(readVerdict(folder).findings).toEqual([{ ...findings[0], type: read }]);
});
