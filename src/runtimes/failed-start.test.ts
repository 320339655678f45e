import { expect, test } from 'vitest';
import { replicatedLog } from '../../nodes/replicated-log/system.ts';
import { namedPeers } from '../../test/support/named-peers.ts';
import { nodeId } from '../core/model/ids.ts';
import { UnansweredProbe } from '../core/host/start-error.ts';
import { exitedDuringStartup, didNotRespond } from './failed-start.ts';

const server = { node: nodeId(1), system: namedPeers, folder: 'n1' };
const ourProgram = { ...server, system: replicatedLog };

test('the hint for an unreachable server says where to listen', () => {
  const refused = new Error('connect ECONNREFUSED 127.128.0.1:80');
  expect(didNotRespond(server, 5, new TypeError('fetch failed', { cause: refused }))).toMatchObject(
    {
      message:
        'node n1 did not respond within 5 ms of its start: connect ECONNREFUSED 127.128.0.1:80',
      hint: expect.stringMatching(/^it must listen on the address .*listenHost/),
    },
  );
});

test('the hint for an unexpected response points to the status settings', () => {
  expect(didNotRespond(server, 5, new Error('status 404')).hint).toMatch(
    /^check `ready`, `status`/,
  );
});

test('a port that accepts the probe and does not reply may use TLS; a closed port does not', () => {
  const hintFor = (cause: Error) => didNotRespond(server, 5, cause).hint;
  expect(hintFor(new UnansweredProbe('n1:443', 'silent'))).toContain("probe: 'tls'");
  expect(hintFor(new UnansweredProbe('n1:443', 'closed'))).toMatch(/probe: 'tls'.*listenHost/);
  expect(hintFor(new Error('the connection to n1:443 was refused'))).not.toContain('tls');
});

test('our own programs get no hint, nor does a server that failed for another reason', () => {
  expect(didNotRespond(ourProgram, 5, new Error('refused')).hint).toBe('see n1/stderr.log');
  expect(exitedDuringStartup(ourProgram, 'SIGKILL', 'EADDRINUSE').hint).toBe('see n1/stderr.log');
  expect(exitedDuringStartup(server, 'exit code 3', 'no disk today')).toMatchObject({
    message: 'node n1 exited during startup: exit code 3, after logging "no disk today"',
    hint: 'see n1/stderr.log',
  });
});

test('a missing package is not taken for an unknown host', () => {
  const hintFor = (line: string) => exitedDuringStartup(server, 'exit code 1', line).hint;
  expect(hintFor("ModuleNotFoundError: No module named 'psycopg'")).toMatch(/install its packages/);
  expect(hintFor("FileNotFoundError: 'settings.ini'")).toBe('see n1/stderr.log');
  expect(hintFor('Error: getaddrinfo ENOTFOUND db')).toMatch(/^no node has this host name/);
});

test('the hint for a role that refuses connections points to its port', () => {
  const role = { ...server, system: { ...namedPeers, plannedRoles: [] } };
  const refused = new Error('the connection to api:5000 was refused');
  expect(didNotRespond(role, 5, refused).hint).toMatch(/`ports` of its role or Compose service/);
});
