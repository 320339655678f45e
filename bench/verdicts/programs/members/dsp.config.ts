import { type Address, defineConfig, defineSystem, SessionError, type Value } from 'dsp-harness';
import { call, post } from '../shared/client.ts';
import { bugs } from './settings.ts';

interface State {
  readonly leader?: string;
  readonly generation: number;
  readonly members: readonly string[];
}

async function stateOf({ host, port }: Address, signal: AbortSignal): Promise<State> {
  const response = await fetch(`http://${host}:${port}/`, { signal });
  return (await response.json()) as State;
}

export const store = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: bugs } },
  command: ['node', 'server.ts'],
  environment: ({ id, members, listenHost, dataFolder, options }) => ({
    NODE: id,
    MEMBERS: members.join(),
    HOST: listenHost,
    DATA: dataFolder,
    BUG: options['bug'] ?? '',
  }),
  ports: { client: 8080 },
  status: (address, { signal }) => stateOf(address, signal),
  membership: {
    list: async (address, { signal }) => (await stateOf(address, signal)).members,
    remove: (address, { member, signal }) => call(address, { change: 'remove', member }, signal),
    add: (address, { member, signal }) => call(address, { change: 'add', member }, signal),
  },
  offers: ['get', 'put'],
  connect(address) {
    const request = async (fields: object, signal: AbortSignal): Promise<Value> => {
      const { status, body } = await post(address, fields, signal);
      if (status === 200) return body as Value;
      throw new SessionError(status === 421 ? 'not-leader' : 'timeout');
    };
    return {
      get: (key, signal) => request({ key }, signal),
      put: async (key, value, signal) => void (await request({ key, value }, signal)),
    };
  },
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 3 });
