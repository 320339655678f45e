/** The kinds of servers whose data an exploration restores. */
import { mysqlOrigin } from '../../core/protocols/mysql/state-origin.ts';
import { openMysql } from '../../core/protocols/mysql/state.ts';
import { openPostgres, postgresOrigin } from '../../core/protocols/postgres/state.ts';
import { openRedis, redisOrigin } from '../../core/protocols/redis/state.ts';
import type { OpenServer, ReadOrigin } from '../../core/protocols/common/store.ts';

export interface ServerKind {
  readonly name: 'postgresql' | 'mysql' | 'redis';
  readonly scheme: RegExp;
  readonly open: OpenServer;
  readonly readOrigin: ReadOrigin;
}

/** In the order of a reset: a cache or a queue is restored after the rows that it refers to. */
export const serverKinds: readonly ServerKind[] = [
  { name: 'postgresql', scheme: /^postgres(ql)?:/, open: openPostgres, readOrigin: postgresOrigin },
  { name: 'mysql', scheme: /^(mysql|mariadb):/, open: openMysql, readOrigin: mysqlOrigin },
  { name: 'redis', scheme: /^(redis|valkey):/, open: openRedis, readOrigin: redisOrigin },
];

export const serverKindOf = (url: string): ServerKind | undefined =>
  serverKinds.find(({ scheme }) => scheme.test(url));
