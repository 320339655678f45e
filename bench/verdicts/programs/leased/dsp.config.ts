import {
  defineConfig,
  defineSystem,
  type RoleDefinition,
  SessionError,
  type Value,
} from 'dsp-harness';
import { post } from '../shared/client.ts';

const { LEASE_MS = '1500', REJOIN_MS = '0', STATUS = 'yes' } = process.env;

const readStatus: NonNullable<RoleDefinition['status']> = async ({ host, port }, { signal }) => {
  const response = await fetch(`http://${host}:${port}/`, { signal });
  return (await response.json()) as { leader?: string };
};

const store = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: ['reads-without-lease'] } },
  roles: {
    coordinator: {
      command: ['node', `${import.meta.dirname}/coordinator.ts`],
      environment: ({ listenHost }) => ({ HOST: listenHost, LEASE_MS }),
      ports: { client: 8080 },
      faults: 'links',
    },
    node: {
      count: 3,
      command: ['node', `${import.meta.dirname}/node.ts`],
      environment: ({ id, listenHost, dataFolder, options }) => ({
        NAME: id,
        HOST: listenHost,
        DATA: dataFolder,
        REJOIN_MS,
        BUG: options['bug'] ?? '',
      }),
      dependsOn: ['coordinator'],
      ports: { client: 8080 },
      ...(STATUS === 'yes' && { status: readStatus }),
    },
  },
  offers: ['get', 'put'],
  connect(address) {
    const ask = async (request: object, signal: AbortSignal): Promise<Value> => {
      const { status, body } = await post(address, request, signal);
      if (status !== 200) throw new SessionError(status === 421 ? 'not-leader' : 'timeout');
      return body as Value;
    };
    return {
      get: (key, signal) => ask({ key }, signal),
      put: async (key, value, signal) => void (await ask({ key, value }, signal)),
    };
  },
});

export default defineConfig({ systems: { store }, system: 'store' });
