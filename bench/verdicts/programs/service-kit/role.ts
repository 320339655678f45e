/** The role of a Node.js service that uses this folder. */
import type { RoleDefinition } from 'dsp-harness';

export const serviceRole = (
  file: string,
  dependsOn: readonly string[],
  variables: Readonly<Record<string, string>> = {},
): RoleDefinition => ({
  command: ['node', file],
  environment: ({ listenHost }) => ({
    HOST: listenHost,
    BUG: process.env['BUG'] ?? '',
    ...variables,
  }),
  ports: { client: 8080 },
  dependsOn,
});
