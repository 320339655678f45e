/**
 * The system `etcd`: an unmodified third-party server. Its members address each other by name and
 * port; each client uses the gRPC API of one node. See docs/guides/drivers.md.
 */
import { paddedBytes } from '../../src/core/data/padded-value.ts';
import { snapshotInstalled, snapshotTaken } from '../../src/core/model/system-events.ts';
import { soleRole } from '../../src/core/model/topology.ts';
import { catalogue } from '../../src/core/products/catalogue.ts';
import { documentedPromises } from '../../src/core/products/documented-promises.ts';
import type { Role } from '../../src/core/seams/role.ts';
import type { System } from '../../src/core/seams/system.ts';
import { allKnowOneLeader } from '../kit/one-leader.ts';
import { clientPort, etcdProgram, peerPort } from './command.ts';
import { etcdMaintenance } from './maintenance.ts';
import { etcdMembership } from './membership.ts';
import { optionSamples, optionsHelp, readOptions } from './options.ts';
import { openSession, type EtcdSession } from './session.ts';
import { askEtcdStatus } from './status.ts';

const server: Role = {
  image: 'quay.io/coreos/etcd:v3.5.21',
  ...etcdProgram,
  ports: { client: clientPort, peers: [peerPort] },
  membership: etcdMembership,
  settled: allKnowOneLeader,
  // Both ports speak HTTP, and both respond to this request.
  probe: {
    greets: false,
    ask: new TextEncoder().encode(
      'GET /version HTTP/1.1\r\nHost: dsp\r\nConnection: close\r\n\r\n',
    ),
  },
  status: (address, timeoutMs, node, _options, _checkPort, digest) =>
    askEtcdStatus(address, timeoutMs, node, digest),
  reportsStatus: true,
};

export const etcd: System<EtcdSession> = {
  name: 'etcd',
  description: "unmodified etcd, through its gRPC API: each client uses one node's key-value store",
  nodesMin: 1,
  offers: [
    'get',
    'put',
    'compare-and-set',
    'write-key',
    'read-key',
    'read-events',
    'read-progress',
  ],
  promises: () => ({ deletes: 'true' }),
  documented: Object.assign(
    {},
    ...documentedPromises(catalogue.etcd).map(({ promise }) => promise),
  ),
  paddedBytesMax: paddedBytes.max,
  bugs: [],
  patterns: ['leader-and-followers', 'generation-clock', 'high-water-mark'],
  logs: 'etcd-raft',
  options: optionsHelp,
  samples: optionSamples,
  varied: {
    ...Object.fromEntries(catalogue.etcd.varied!.map(({ name, values }) => [name, values])),
    // The heartbeat here is twice as fast as etcd's own.
    'election-timeout': ['250'],
  },
  checkOptions: readOptions,
  // 3.4 words some lines differently from later versions.
  events: {
    [snapshotTaken]: { log: 'saved snapshot' },
    [snapshotInstalled]: { log: /applied snapshot|finished applying incoming snapshot/ },
    election: { log: 'became leader at term' },
    compaction: { log: 'finished scheduled compaction' },
  },
  maintenance: etcdMaintenance,
  roles: { [soleRole]: server },
  sessions: { followLeader: true, pooled: true },
  connect: async (address, { options, pad }) =>
    openSession(address, { ...readOptions(options), api: 'grpc', pad }),
};
