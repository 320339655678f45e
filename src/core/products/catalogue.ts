/** The well-known servers: how each is recognised, its client and ports, and what it promises. */
import type { StockClientName } from '../model/stock-clients.ts';
import { kafka, nats, rabbitmq } from './brokers.ts';
import { consul, etcd, hazelcast, vault, zookeeper } from './coordination.ts';
import { mysql } from './mysql.ts';
import { postgresql } from './postgresql.ts';
import type { Product } from './product.ts';
import { redis } from './redis.ts';
import { clickhouse, cockroachdb, rqlite, tidb, yugabytedb } from './sql.ts';
import {
  cassandra,
  couchdb,
  elasticsearch,
  minio,
  mongodb,
  qdrant,
  solr,
  typesense,
} from './stores.ts';

/** The first that matches an image or a command is taken. */
export const catalogue = {
  etcd,
  redis,
  nats,
  zookeeper,
  kafka,
  cockroachdb,
  yugabytedb,
  postgresql,
  tidb,
  mongodb,
  mysql,
  rabbitmq,
  cassandra,
  hazelcast,
  minio,
  clickhouse,
  consul,
  couchdb,
  elasticsearch,
  qdrant,
  rqlite,
  solr,
  typesense,
  vault,
};

export const products: readonly Product[] = Object.values(catalogue);

/** The product for which a stock client was written. */
export const productOfClient = (client: StockClientName): Product =>
  catalogue[client === 'redis-cluster' ? 'redis' : client];
