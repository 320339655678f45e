/** What dsp knows about widely used images, whose ports a Compose file need not declare. */
import { own } from './values.ts';

export interface KnownImage {
  /** The client port. */
  readonly port: number;
  readonly probe?:
    | 'etcd'
    | 'kafka'
    | 'mongodb'
    | 'mysql'
    | 'nats'
    | 'postgresql'
    | 'rabbitmq'
    | 'redis'
    | 'zookeeper';
  readonly dataFolder?: string;
}

export type ReadyMade = 'postgres' | 'mysql' | 'redis';

/** By the last part of the name, from any publisher. */
export const knownImage = (image: string | undefined): KnownImage | undefined =>
  own(known, repositoryOf(image ?? '').replace(/.*\//, ''));

/**
 * Only official images, also from a mirror: `bitnami/redis` has other variables, and
 * `postgis/postgis` has extensions that an installed server may lack.
 */
export function readyMadeFor(image: string | undefined): ReadyMade | undefined {
  const name = repositoryOf(image ?? '')
    .replace(/^[^/]*[.:][^/]*\//, '')
    .replace(/^(.*\/)?library\//, '');
  return own(official, name);
}

const repositoryOf = (image: string): string => image.replace(/@.*/, '').replace(/:[^/]*$/, '');

const official: Readonly<Record<string, ReadyMade>> = {
  postgres: 'postgres',
  mysql: 'mysql',
  mariadb: 'mysql',
  redis: 'redis',
  valkey: 'redis',
  'valkey/valkey': 'redis',
};

const postgres = { port: 5432, probe: 'postgresql' } as const;
const mysql = { port: 3306, probe: 'mysql', dataFolder: '/var/lib/mysql' } as const;
const redis = { port: 6379, probe: 'redis' } as const;
const kafka = { port: 9092, probe: 'kafka' } as const;
const zookeeper = { port: 2181, probe: 'zookeeper' } as const;

const known: Readonly<Record<string, KnownImage>> = {
  postgres,
  postgresql: postgres,
  postgis: postgres,
  pgvector: postgres,
  timescaledb: postgres,
  mysql,
  'mysql-server': mysql,
  mariadb: mysql,
  redis,
  'redis-stack-server': redis,
  valkey: redis,
  kafka,
  'cp-kafka': kafka,
  zookeeper,
  'cp-zookeeper': zookeeper,
  etcd: { port: 2379, probe: 'etcd' },
  memcached: { port: 11_211 },
  mongo: { port: 27_017, probe: 'mongodb', dataFolder: '/data/db' },
  nats: { port: 4222, probe: 'nats' },
  rabbitmq: { port: 5672, probe: 'rabbitmq', dataFolder: '/var/lib/rabbitmq' },
};
