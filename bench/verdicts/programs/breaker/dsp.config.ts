import { defineConfig, defineSystem, SessionError } from 'dsp-harness';

const store = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: ['keeps-shedding'] } },
  command: ['node', 'server.ts'],
  environment: ({ listenHost, options }) => ({ HOST: listenHost, BUG: options['bug'] ?? '' }),
  ports: { client: 8080 },
  offers: ['get', 'put'],
  connect({ host, port }) {
    const ask = async (query: string, signal: AbortSignal): Promise<number | null> => {
      const response = await fetch(`http://${host}:${port}/?${query}`, { signal });
      const value = (await response.json()) as number | null;
      if (!response.ok) throw new SessionError('queue-full');
      return value;
    };
    return {
      get: (key, signal) => ask(`key=${key}`, signal),
      put: async (key, value, signal) => void (await ask(`key=${key}&value=${value}`, signal)),
    };
  },
});

export default defineConfig({
  systems: { store },
  system: 'store',
  nodes: 1,
  // The store does not promise to survive these.
  option: { 'sweep.skip': 'kill,power-loss,restart' },
});
