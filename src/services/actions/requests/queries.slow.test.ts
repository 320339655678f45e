import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { hasDatabases } from '../../../../test/support/database-project.ts';
import { mariadb, postgresql, startServer } from '../../../../test/support/driver-servers.ts';
import { realSurroundings } from '../../../core/seams/surroundings.ts';
import type { ActionsDefinition } from '../define-actions.ts';
import { stateOf } from '../run-state.fixture.ts';
import { RunState } from '../run-state.ts';
import { ActionRequests } from './requests.ts';

describe.runIf(hasDatabases()).each([
  ['postgres://postgres', postgresql, 'SELECT pg_backend_pid()'],
  ['mysql://root', mariadb, 'SELECT connection_id()'],
])('the queries of an exploration to %s', (user, start, sessionId) => {
  let url: string;
  beforeAll(async () => {
    const server = await startServer(start);
    url = `${user}@127.0.0.1:${server.members['localhost']!.port}`;
    return () => server[Symbol.asyncDispose]();
  });

  function open(given: Partial<ActionsDefinition>) {
    const definition = { actions: {}, ...given };
    const { context, notes } = stateOf(definition, 0);
    const nodes = { ...context.nodes, db: { ...context.nodes['api']!, url } };
    const run = { ...context, nodes, directUrl: () => url };
    const state = new RunState(definition, run, realSurroundings);
    onTestFinished(() => state.close());
    const requests = new ActionRequests(state, run, []);
    onTestFinished(() => requests.close());
    return { requests, sql: state.common.sql, notes };
  }

  test('share a connection, but not with a transaction or after an error', async () => {
    const { sql } = open({});
    const first = await sql(sessionId);
    expect(await sql(`BEGIN; ${sessionId}`)).not.toEqual(first);
    expect(await sql(sessionId)).toEqual(first);
    await expect(sql('SELECT nothing')).rejects.toThrow('nothing');
    expect(await sql(sessionId)).not.toEqual(first);
  });

  const one = 'FROM (SELECT 1 AS id) jobs';
  const none = 'FROM (SELECT 1 AS id) jobs WHERE id > 1';

  test.each([
    [`SELECT id ${none}`, true],
    [`SELECT id ${one}`, false],
    [`SELECT count(*) = 0 ${none}`, true],
    [`SELECT count(*) ${one}`, false],
    [`SELECT NOT EXISTS (SELECT id ${one})`, false],
  ])('%s as settled is %s', async (settled, expected) => {
    expect(await open({ explore: { settled } }).requests.isSettled!()).toBe(expected);
  });

  test.each([`SELECT count(*) ${none}`, 'SELECT nothing'])('%s is a mistake', async (settled) => {
    const { requests, notes } = open({ explore: { settled } });
    await expect(requests.isSettled!()).rejects.toThrow('explore.settled threw');
    expect(notes).toHaveLength(1);
  });
});
