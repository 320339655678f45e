/** A minimal definition of a server that is never started. */
import type { ServerNode } from '../../core/seams/role.ts';
import { defineSystem } from './define-system.ts';
import { nodeIds } from '../../core/model/ids.ts';

export const shortest = defineSystem({
  image: 'my-kv:1',
  ports: { client: 8080 },
  offers: ['get'],
  connect: () => ({ get: async () => null }),
});

const members = nodeIds(3);

export const firstNode: ServerNode = {
  id: members[0]!,
  listenHost: '127.0.0.1',
  members,
  clientAddress: { host: '127.0.0.2', port: 8080, others: {} },
  dataFolder: '/data',
  temporaryFolder: '/tmp/dsp',
  seed: 's',
  options: {},
};

export const changed = (fields: object): unknown => ({ ...shortest, ...fields });
