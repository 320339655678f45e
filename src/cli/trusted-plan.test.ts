import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Plan } from '../core/model/plan.ts';
import { simPlan } from '../run/plan/plan.fixture.ts';
import { folderWith } from './init/folder.fixture.ts';
import { trustedPlan } from './trusted-plan.ts';

beforeEach(() => void vi.stubEnv('DSP_TOXIPROXY', '').stubEnv('DSP_IMAGE', ''));
afterEach(() => void vi.unstubAllEnvs());

const plan: Plan = { ...simPlan(), runtime: 'process' };
const withProgram = { ...plan, toxiproxy: './toxiproxy-server' };
const withImage = { ...plan, runtime: 'docker', images: { toxiproxy: 'theirs' } };
const withModule = {
  ...plan,
  system: 'theirs',
  given: { config: 'theirs/dsp.config.ts', settings: [] },
};

test.each<[string, Plan, string]>([
  ['program', withProgram, '--toxiproxy ./toxiproxy-server'],
  ['image', withImage, '--image toxiproxy=theirs'],
  ['module', withModule, '--config theirs/dsp.config.ts'],
  ['command', { ...withProgram, toxiproxy: './x; echo y' }, "--toxiproxy './x; echo y'"],
])('a %s that only the plan names is refused', async (_, recorded, flag) => {
  await expect(trustedPlan(recorded, {})).rejects.toMatchObject({
    code: 'usage',
    hint: `if you trust it: ${flag}`,
  });
});

test('what the user names replaces what the plan names', async () => {
  const { toxiproxy } = await trustedPlan(withProgram, { toxiproxy: ['embedded'] });
  expect(toxiproxy).toBe('embedded');
  const { images } = await trustedPlan(withImage, { image: ['toxiproxy=mine'] });
  expect(images).toEqual({ toxiproxy: 'mine' });
  const { given } = await trustedPlan(withModule, { config: 'mine.ts' });
  expect(given?.config).toBe('mine.ts');
});

test('a variable names it too', async () => {
  vi.stubEnv('DSP_TOXIPROXY', './toxiproxy-server');
  expect(await trustedPlan(withProgram, {})).toEqual(withProgram);
});

test("a recorded command runs only if it is this user's load", async () => {
  const { folder, holder } = folderWith({ 'mine.mjs': "export default { load: ['./mine'] };" });
  onTestFinished(() => rmSync(holder, { recursive: true }));
  const flags = { config: join(folder, 'mine.mjs') };
  const withLoad = (line: string): Plan => ({
    ...plan,
    nemeses: ['sweep'],
    options: { 'sweep.command': line },
  });
  await expect(trustedPlan(withLoad('./mine'), flags)).resolves.toMatchObject(withLoad('./mine'));
  await expect(trustedPlan(withLoad('./mine -x'), flags)).rejects.toThrow('starts the command');
});

test('a plan that names no program, image or module is accepted unchanged', async () => {
  expect(await trustedPlan(plan, {})).toEqual(plan);
});

test('a configuration that the run does not need is not loaded, and not refused', async () => {
  const recorded = { ...withModule, system: plan.system };
  expect(await trustedPlan(recorded, {})).toEqual(recorded);
});
