import { clientProgram, defineConfig, defineSystem } from 'dsp-harness';

const redis = defineSystem({
  description: 'one Redis server, with a client in Python or Go',
  command: ({ listenHost, dataFolder, options }) => [
    'redis-server',
    ...`--bind ${listenHost} --protected-mode no --appendfsync always`.split(' '),
    '--appendonly',
    options['appendonly'] ?? 'yes',
    '--dir',
    dataFolder,
  ],
  ports: { client: 6379 },
  options: {
    client: { description: 'the language of the client [python]', values: ['python', 'go'] },
    appendonly: { description: 'whether Redis logs each write [yes]', values: ['yes', 'no'] },
  },
  offers: ['add-to-set', 'read-set'],
  connect: clientProgram(({ options }) =>
    options['client'] === 'go' ? ['go', 'run', 'client.go'] : ['python3', 'client.py'],
  ),
});

export default defineConfig({
  systems: { redis },
  system: 'redis',
  workload: 'set',
  nodes: 1,
  concurrency: 4,
});
