import { defineConfig, defineSystem, fail, redis } from 'dsp-harness';

const workers = defineSystem({
  description: 'workers that change lists in Redis under a lock',
  roles: {
    redis: redis({ settings: { save: '', appendonly: 'yes', appendfsync: 'always' } }),
    worker: {
      command: ['node', 'worker.mjs'],
      count: 'nodes',
      dependsOn: ['redis'],
      environment: ({ listenHost, options }) => ({
        HOST: listenHost,
        FENCING: options['fencing'] ?? 'on',
      }),
      ports: { client: 8080 },
    },
  },
  options: {
    fencing: {
      description: 'whether lists refuse workers that held the lock before [on]',
      values: ['on', 'off'],
    },
  },
  offers: ['add-to-set', 'read-set'],
  connect({ host, port }) {
    const ask = async (request: object, signal: AbortSignal): Promise<unknown> => {
      const body = JSON.stringify(request);
      const answer = await fetch(`http://${host}:${port}/`, { method: 'POST', body, signal });
      if (!answer.ok) throw new Error(await answer.text());
      return await answer.json();
    };
    return {
      async 'add-to-set'(name, element, signal) {
        if (!(await ask({ name, element }, signal))) throw fail('the lock was not held');
      },
      'read-set': async (name, signal) => (await ask({ name }, signal)) as number[],
    };
  },
});

export default defineConfig({
  systems: { workers },
  system: 'workers',
  workload: 'set',
  // The clock of one worker jumps, by another amount each time: by less than a lease does no harm.
  option: { 'clock.mode': 'offset', 'clock.target': 'one' },
  calmSeconds: [1, 2],
  faultSeconds: [1, 2],
  nodes: 3,
  concurrency: 10,
});
