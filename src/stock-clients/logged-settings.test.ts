import { expect, test } from 'vitest';
import { checkMongodbParameter } from './mongodb-parameters.ts';
import { checkZooKeeperProperty } from './zookeeper/properties.ts';

const zookeeperLog = [
  'Picked up JAVA_TOOL_OPTIONS: -Dzookeeper.maxBatchSize=1 -Dzookeeper.snapCount=20',
  '[main] INFO org.apache.zookeeper.server.ZooKeeperServer - zookeeper.maxBatchSize=7',
];

test.each([
  ['Dzookeeper.maxBatchSize', '7', 'applied'],
  ['Dzookeeper.maxBatchSize', '1', 'ignored'],
  ['Dzookeeper.snapCount', '20', 'unknown'],
  ['ZOO_TICK_TIME', '7', 'unknown'],
])("in ZooKeeper's log, %s=%s is %s", (name, value, outcome) => {
  expect(checkZooKeeperProperty('n1', { name, value }, zookeeperLog).outcome).toBe(outcome);
});

const mongodbLog = [
  '{"id":5760901, "msg":"Applied --setParameter options","attr":{"serverParameters":{"replBatchLimitOperations":{"default":5000,"value":2},"syncdelay":{"default":-1,"value":1}}}}',
  '{"id":21951, "msg":"Options set by command line","attr":{"options":{"setParameter":{"quiet":"1"}}}}',
];

test.each([
  ['replBatchLimitOperations', '2', 'applied'],
  ['replBatchLimitOperations', '1', 'ignored'],
  ['syncdelay', '1', 'applied'],
  ['quiet', '1', 'unknown'],
])("in MongoDB's log, %s=%s is %s", async (name, value, outcome) => {
  const address = { host: '127.0.0.1', port: 1, others: {} };
  const check = await checkMongodbParameter(
    { proxy: address, n1: address },
    { name, value },
    (node) => (node === 'n1' ? mongodbLog : []),
  );
  expect(check.outcome).toBe(outcome);
});
