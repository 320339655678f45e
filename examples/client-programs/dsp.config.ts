import { clientProgram, defineConfig, defineSystem } from 'dsp-harness';

const clients: Record<string, string[]> = {
  python: ['python3', 'client.py'],
  go: ['go', 'run', 'client.go'],
  java: ['java', 'Client.java'],
};

const redis = defineSystem({
  description: 'one Redis server, with a client in Python, Go or Java',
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
    client: { description: 'the language of the client [python]', values: Object.keys(clients) },
    appendonly: { description: 'whether Redis logs each write [yes]', values: ['yes', 'no'] },
  },
  offers: ['add-to-set', 'read-set'],
  connect: clientProgram(({ options }) => clients[options['client'] ?? 'python']!),
});

export default defineConfig({
  systems: { redis },
  system: 'redis',
  workload: 'set',
  nodes: 1,
  concurrency: 4,
});
