import { expect, test } from 'vitest';
import { projectFolder } from '../../compose/project/folder.fixture.ts';
import { resolveWithFile } from '../../config/resolve.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { definitionsWith } from './definitions.ts';
import { checkPlan, makePlan } from './plan.ts';

const compose = `services:
  n1: { image: kv, ports: [8001], command: '--peers n2:9002' }
  n2: { image: kv, ports: [8002], command: '--peers n1:9001' }`;

async function planned(settings: object, nemeses = '{}') {
  const config = `
    const kv = { compose: 'compose.yaml', offers: ['get', 'put'], connect() {} };
    export default { systems: { kv }, nemeses: ${nemeses}, system: 'kv', runtime: 'docker', nemesis: ['sweep'], ...${JSON.stringify(settings)} };`;
  const folder = projectFolder({ 'compose.yaml': compose, 'dsp.config.mts': config });
  const loaded = await resolveWithFile({ flags: {}, environment: {}, path: undefined, folder });
  const definitions = definitionsWith(loaded.file);
  const plan = makePlan(settingsFromConfig(loaded.config, loaded.given), definitions);
  return { plan, definitions };
}

test.each([
  [{}, ['n']],
  [{ option: { 'sweep.skip': 'kill:n' } }, ['n']],
  [{ option: { 'sweep.skip': 'kill:n1' } }, ['n1', 'n2']],
  [{ option: { 'sweep.only': 'pause:n2:all' } }, ['n1', 'n2']],
  [{ option: { 'sweep.only': 'clock-back:n:all' } }, ['n']],
  [{ nemesis: ['kill'], option: { 'kill.target': 'n1:all' } }, ['n1', 'n2']],
  [{ nemesis: ['kill'], option: { 'kill.target': 'n1' } }, ['n']],
  [{ image: { n2: 'kv:2' } }, ['n1', 'n2']],
])('with %j, the roles are %j', async (settings, roles) => {
  const { plan, definitions } = await planned(settings);
  expect(Object.keys(checkPlan(plan, definitions).system.roles)).toEqual(roles);
});

test('a word that is wrong for either grouping is rejected', async () => {
  await expect(planned({ option: { 'sweep.skip': 'melt:n1' } })).rejects.toThrow('"melt:n1"');
});

test('the roles of a stock client stay as they were paired', async () => {
  const systems = { kv: { compose: 'compose.yaml', stockClient: 'etcd' } };
  await expect(planned({ systems, image: { n2: 'kv:2' } })).rejects.toThrow('n2 is not an image');
});

test('a sweep keeps the custom nemesis of one member', async () => {
  const { plan, definitions } = await planned(
    {},
    `{ drain: { role: 'n1', start() {}, stop() {} } }`,
  );
  expect(checkPlan(plan, definitions).nemeses.map(({ family }) => family)).toContain('drain');
});
