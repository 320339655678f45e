/**
 * The system `etcd`: an unmodified third-party server. Its members address each other by name and
 * port; each client uses the JSON gateway of one node. See docs/guides/your-own-system.md.
 */
import type { ServerNode, Role } from '../../src/core/seams/role.ts';
import type { System } from '../../src/core/seams/system.ts';
import { soleRole } from '../../src/core/model/topology.ts';
import type { RegisterSession } from '../../workloads/register-calls.ts';
import { allKnowOneLeader } from '../kit/one-leader.ts';
import { optionSamples, optionsHelp, readOptions } from './options.ts';
import { openSession } from './session.ts';
import { askEtcdStatus } from './status.ts';

const clientPort = 2379;
const peerPort = 2380;

const server: Role = {
  image: 'quay.io/coreos/etcd:v3.5.21',
  command: commandOf,
  ports: { client: clientPort, peers: [peerPort] },
  settled: allKnowOneLeader,
  // Both ports speak HTTP, and both respond to this request.
  probe: {
    greets: false,
    ask: new TextEncoder().encode(
      'GET /version HTTP/1.1\r\nHost: dsp\r\nConnection: close\r\n\r\n',
    ),
  },
  status: askEtcdStatus,
};

export const etcd: System<RegisterSession> = {
  name: 'etcd',
  description:
    "etcd as it is, through its JSON gateway: each client asks one node's key-value store",
  nodesMin: 1,
  offers: ['get', 'put', 'compare-and-set'],
  bugs: [],
  patterns: [],
  options: optionsHelp,
  samples: optionSamples,
  checkOptions: readOptions,
  roles: { [soleRole]: server },
  sessions: { followLeader: true, pooled: true },
  connect: async (address, { options }) => openSession(address, readOptions(options)),
};

/**
 * On a disk that was used before, etcd uses the members stored there and ignores the initial
 * cluster.
 */
function commandOf({ id, listenHost, members, dataFolder, options }: ServerNode): string[] {
  const { heartbeatMs, electionTimeoutMs } = readOptions(options);
  const peerUrl = (host: string) => `http://${host}:${peerPort}`;
  const clientUrl = (host: string) => `http://${host}:${clientPort}`;
  const flags = {
    name: id,
    'data-dir': dataFolder,
    'listen-peer-urls': peerUrl(listenHost),
    'initial-advertise-peer-urls': peerUrl(id),
    'listen-client-urls': clientUrl(listenHost),
    'advertise-client-urls': clientUrl(id),
    'initial-cluster': members.map((member) => `${member}=${peerUrl(member)}`).join(','),
    'initial-cluster-state': 'new',
    'heartbeat-interval': String(heartbeatMs),
    'election-timeout': String(electionTimeoutMs),
  };
  return ['etcd', ...Object.entries(flags).flatMap(([flag, value]) => [`--${flag}`, value])];
}
