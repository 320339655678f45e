import { expect, test } from 'vitest';
import { clusterSpec, type SpecChanges } from '../../../test/support/cluster-spec.ts';
import { namedPeers } from '../../../test/support/named-peers.ts';
import { withServer } from '../../../test/support/sole-role.ts';
import type { Role } from '../../core/seams/role.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { soleRole } from '../../core/model/topology.ts';
import { dataFolderIn } from './data-folder.ts';

const folderIn = (spec: ClusterSpec, volumes: readonly string[]) =>
  dataFolderIn(spec, soleRole, volumes);

const specOf = (
  server: Pick<Role, 'command' | 'environment' | 'dataFolder'>,
  more: SpecChanges = { needs: ['disks.slow'] },
): ClusterSpec => {
  const node = { ports: { client: 1, peers: [] }, ...server };
  return clusterSpec({
    system: withServer({ ...namedPeers, name: 'kv' }, node),
    runFolder: '.',
    ...more,
  });
};

test.each<[what: string, Parameters<typeof specOf>[0], volumes: readonly string[], string]>([
  ['the definition gives', { dataFolder: '/kv' }, ['/other'], '/kv'],
  ['is the only VOLUME of the image', {}, ['/var/lib/kv'], '/var/lib/kv'],
  ['the command names', { command: (n) => ['kv', `--dir=${n.dataFolder}`] }, ['/logs'], '/data'],
  ['a script names', { command: (n) => ['sh', '-c', `kv -D${n.dataFolder}/x`] }, [], '/data'],
  ['the environment names', { environment: (n) => ({ DATA: n.dataFolder }) }, ['/a'], '/data'],
  ['of several VOLUMEs is in use', { command: () => ['kv', '/b/x'] }, ['/a', '/b'], '/b'],
  ['is in the default one', { command: () => ['kv', '/data/db'] }, ['/data/db', '/a'], '/data/db'],
])('a server keeps its data in the folder that %s', (_, server, volumes, expected) => {
  expect(folderIn(specOf(server), volumes)).toBe(expected);
});

test.each([
  [[], 'declares no VOLUME'],
  [['/a', '/b'], 'declares several VOLUMEs, /a and /b'],
])('a folder that is not known, with VOLUMEs %j, has to be named', (volumes, why) => {
  const server = { command: () => ['kv', '/etc/kv.conf', '/database'] };
  expect(() => folderIn(specOf(server), volumes)).toThrow(why);
  expect(folderIn(specOf(server, {}), volumes)).toBe('/data');
});

test.each<[string, SpecChanges]>([
  ['emptied', { options: { 'kill.disk': 'empty' } }],
  ['moved to the container of the next version', { needs: ['nodes.upgrade'] }],
])('so has one that is to be %s', (_, more) => {
  const spec = specOf({}, more);
  expect(() => folderIn(spec, ['/a', '/b'])).toThrow('/a and /b');
  expect(folderIn(spec, [])).toBe('/data');
});
