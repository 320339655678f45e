/** The implementation of each stock client of the catalogue. */
import type { StockClientName } from '../core/model/stock-clients.ts';
import { etcdClient } from './etcd.ts';
import { kafkaClient } from './kafka/client.ts';
import { natsClient } from './nats/client.ts';
import { redisClusterClient } from './redis/cluster.ts';
import { redisClient } from './redis/primary.ts';
import { sqlClient } from './sql/client.ts';
import { mysqlWire } from './sql/mysql.ts';
import { postgresWire } from './sql/postgres.ts';
import type { StockClient } from './stock-client.ts';
import { zookeeperClient } from './zookeeper/client.ts';

export const stockClientsByName: Readonly<Record<StockClientName, StockClient>> = {
  etcd: etcdClient,
  redis: redisClient,
  'redis-cluster': redisClusterClient,
  nats: natsClient,
  kafka: kafkaClient,
  zookeeper: zookeeperClient,
  postgresql: sqlClient(postgresWire),
  mysql: sqlClient(mysqlWire),
};
