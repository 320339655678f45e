/**
 * The Kubernetes Job and the Compose file of docs/guides/campaigns.md start a worker that dsp
 * accepts.
 */
import { readFileSync } from 'node:fs';
import { Parser } from '@oclif/core';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { Worker } from '../src/cli/commands/worker.ts';
import { refuseUnknownVariables } from '../src/config/variables.ts';
import { queueAddress } from '../src/campaign/queue/address.ts';

const page = readFileSync(new URL('../docs/guides/campaigns.md', import.meta.url), 'utf8');
const fileWith = (start: string): unknown =>
  parse(new RegExp(`\`\`\`yaml\n(${start}[^\`]*)`).exec(page)![1]!);

const command = z.tuple([z.literal('node_modules/.bin/dsp'), z.literal('worker')], z.string());

async function settingsOf(words: readonly string[], variables: Record<string, string>) {
  refuseUnknownVariables(variables);
  const { flags } = await Parser.parse(words.slice(2), { flags: Worker.flags });
  return { flags, host: queueAddress(variables['DSP_QUEUE']!).options.host };
}

test('the workers of the Job end by themselves', async () => {
  const env = z.array(z.object({ name: z.string(), value: z.string().default('from a secret') }));
  const spec = z.object({
    restartPolicy: z.literal('Never'),
    containers: z.tuple([z.object({ command, env })]),
  });
  const job = z.object({
    kind: z.literal('Job'),
    spec: z.object({ template: z.object({ spec }) }),
  });
  const [worker] = job.parse(fileWith('apiVersion: batch/v1')).spec.template.spec.containers;
  const variables = Object.fromEntries(worker.env.map(({ name, value }) => [name, value]));
  expect((await settingsOf(worker.command, variables)).flags).toHaveProperty('idle-seconds');
});

test('the workers of the Compose file use its server', async () => {
  const worker = z.object({ command, environment: z.record(z.string(), z.string()) });
  const { services } = z
    .object({ services: z.looseObject({ worker }) })
    .parse(fileWith('services:'));
  const { host } = await settingsOf(services.worker.command, services.worker.environment);
  expect(services).toHaveProperty(host);
});
