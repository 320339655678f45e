/** What a server finds as its standard input. */
import { expect, test } from 'vitest';
import { hasNetworks } from '../support/networks.ts';
import { ownProject } from '../support/own-project.ts';

const server = `import { fstatSync } from 'node:fs';
import { createServer } from 'node:http';
if (fstatSync(0).isSocket()) throw new Error('stdin is a socket');
process.stdin.on('end', () => process.exit(3)).resume();
createServer((_, response) => response.end('{}')).listen(3000);
`;

const config = `import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
const api = {
  command: [process.execPath, 'server.mjs'],
  ports: { client: 3000 },
};
const reads = defineWorkload({ actions: { get: ({ http }) => http.get('/') }, checks: [] });
export default defineConfig({ systems: { web: defineSystem({ roles: { api } }) }, workloads: { reads } });
`;

test.runIf(hasNetworks)('standard input stays open, and is not a socket', async () => {
  using project = await ownProject([]);
  project.write('server.mjs', server);
  project.write('dsp.config.mts', config);
  const flags = '--system web --workload reads --nemesis none --concurrency 1 --time-limit 1';
  const { exitCode, stderr } = await project.dsp('test', ...flags.split(' '));
  expect(exitCode, stderr).toBe(0);
});
