/** The shipped log mappings, by the name that `logs` takes in a system's definition. */
import type { LogMapping } from '../../src/core/seams/events.ts';
import { etcdRaft } from './etcd-raft.ts';
import { hashicorpRaft } from './hashicorp-raft.ts';
import { zookeeper } from './zookeeper.ts';

export const logMappings = {
  'etcd-raft': etcdRaft,
  'hashicorp-raft': hashicorpRaft,
  zookeeper,
} satisfies Record<string, LogMapping>;
