import { expect, test } from 'vitest';
import { addressAt } from '../../core/model/roles.ts';
import { realSurroundings } from '../../core/seams/surroundings.ts';
import { projectFolder } from '../../compose/project/folder.fixture.ts';
import { rolesFromCompose } from '../../compose/roles/compose-roles.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { plannedRoles } from '../../config/definitions/roles.ts';
import { messagesAt } from './mail-messages.ts';
import { mail } from './mail.ts';

function sinkPort(service: string, smtp: RoleDefinition = {}): number | undefined {
  const folder = projectFolder({ 'compose.yaml': `services: { smtp: { ${service} } }` });
  const { mailSink, ports } = rolesFromCompose('compose.yaml', { smtp }, folder).roles['smtp']!;
  return mailSink ? ports!.client : undefined;
}

test.each([
  ['image: axllent/mailpit, ports: ["8025:8025"]', 1025],
  ['image: "ghcr.io/axllent/mailpit:v1", command: "--smtp [::]:26"', 26],
  ['image: mailhog/mailhog, environment: ["MH_SMTP_BIND_ADDR=:587"]', 587],
  ['image: maildev/maildev, environment: { MAILDEV_SMTP_PORT: 2525 }', 2525],
  ['image: djfarrelly/maildev, ports: ["1080:80"]', 25],
  ['image: axllent/mailpit, environment: { MP_SMTP_TLS_CERT: /cert.pem }', undefined],
  ['image: mailhog/exporter', undefined],
])('the sink for { %s } has the port %s', (service, port) => {
  expect(sinkPort(service)).toBe(port);
});

test('the configuration can keep a catcher, or replace another service', () => {
  expect(sinkPort('image: mailhog/mailhog', { image: 'mailhog/mailhog' })).toBeUndefined();
  expect(sinkPort('image: mailhog/mailhog', { command: ['MailHog'] })).toBeUndefined();
  expect(sinkPort('image: postfix', mail({ port: 25 }))).toBe(25);
});

test('clients do not use a sink, even if no role depends on it', () => {
  const roles = plannedRoles('shop', { api: { ports: { client: 80 } }, mail: mail() }, undefined);
  expect(roles.map(({ servesClients }) => servesClients)).toEqual([true, false]);
});

test('a wrong port and a node that is not a sink are named', async () => {
  expect(() => mail({ port: 0 })).toThrow('mail(): the port must be from 1 to 65535');
  const reading = messagesAt('api', addressAt('127.0.0.1', undefined), realSurroundings);
  await expect(reading).rejects.toThrow('nodes.api has no messages');
});
