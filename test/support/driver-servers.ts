/** Real servers on loopback, for the drivers of `test/fixtures/drivers`. */
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa, type Options } from 'execa';
import { installedPaths } from '../../src/core/host/installed.ts';
import { freePort } from '../../src/network/links/free-port.ts';

const host = '127.0.0.1';

/** By the name that each announces. Clients write to the first. */
export type Members = Readonly<Record<string, { readonly host: string; readonly port: number }>>;

interface Place {
  readonly folder: string;
  /** Free ones. Clients connect to the first. */
  readonly ports: readonly [number, number, number, number];
  /** Resolves once `port` accepts connections. */
  readonly serve: (port: number, command: string, options?: Options) => Promise<void>;
}

/** Resolves with the port of a second member, if there is one. */
export type Start = (place: Place) => Promise<number | void>;

export async function startServer(start: Start): Promise<AsyncDisposable & { members: Members }> {
  await using stack = new AsyncDisposableStack();
  const folder = mkdtempSync(join(tmpdir(), 'dsp-drivers-'));
  stack.defer(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  const free = new Set<number>();
  while (free.size < 4) free.add(await freePort(host));
  const ports = [...free] as [number, number, number, number];
  const serve: Place['serve'] = async (port, command, options) => {
    const ending = { killDescendants: true, killSignal: 'SIGKILL', reject: false } as const;
    const server = run(command, { cwd: folder, all: true, ...ending, ...options });
    stack.defer(async () => void (server.kill(), await server));
    const ended = server.then(({ all }) => Promise.reject(new Error(`${command}: ${String(all)}`)));
    await Promise.race([ended, until(() => accepts(port))]);
  };
  const second = await start({ folder, ports, serve });
  const owned = stack.move();
  return {
    members: {
      localhost: { host, port: ports[0] },
      ...(second && { [host]: { host, port: second } }),
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

function run(command: string, options: Options = {}) {
  const [program, ...words] = command.split(/\s+/);
  return execa(installedPaths(program!)[0]!, words, options);
}

async function until(works: () => Promise<unknown>): Promise<unknown> {
  for (let tries = 0; tries < 1200; tries++)
    try {
      return await works();
    } catch {
      await sleep(100);
    }
  return await works();
}

const accepts = (port: number): Promise<unknown> =>
  new Promise((resolve, reject) => {
    const socket = connect(port, host, () => resolve(socket.destroy())).on('error', reject);
  });

export const postgresql: Start = async ({ folder, ports: [port], serve }) => {
  chmodSync(folder, 0o777);
  const user = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};
  await run('initdb -D data -U postgres -A trust --no-sync', { cwd: folder, ...user });
  // The segment of shared memory would outlive SIGKILL.
  const options = { ...user, killSignal: 'SIGQUIT' } as const;
  await serve(port, `postgres -D data -h ${host} -p ${port} -k ${folder} -F`, options);
  await until(() => run(`pg_isready -h ${host} -p ${port}`));
};

/** The second member is a streaming standby, which applies each commit a little later. */
export const postgresqlWithStandby: Start = async (context) => {
  await postgresql(context);
  const {
    folder,
    ports: [primary, port],
    serve,
  } = context;
  const user = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};
  await run(`pg_basebackup -h ${host} -p ${primary} -U postgres -D standby -R -c fast -N`, {
    cwd: folder,
    ...user,
  });
  const command = `postgres -D standby -h ${host} -p ${port} -k ${folder} -F -c recovery_min_apply_delay=200`;
  await serve(port, command, { ...user, killSignal: 'SIGQUIT' });
  await until(() => run(`pg_isready -h ${host} -p ${port}`));
  return port;
};

export const mariadb: Start = ({ folder, ports: [port], serve }) =>
  serve(
    port,
    `mariadbd --no-defaults --datadir=${folder} --socket=${folder}/socket --bind-address=${host}
     --port=${port} --skip-grant-tables --innodb-log-file-size=4M --user=root`,
  );

/** With system tables and accounts, which triggers need. */
export const installedMariadb: Start = async ({ folder, ports: [port], serve }) => {
  const flags = `--no-defaults --datadir=${folder}/data --innodb-log-file-size=4M`;
  await run(`mariadb-install-db ${flags} --auth-root-authentication-method=normal`);
  await serve(
    port,
    `mariadbd ${flags} --socket=socket --bind-address=127.0.0.1 --port=${port} --user=root`,
  );
};

export const mongodb: Start = ({ ports: [port], serve }) =>
  serve(port, `mongod --replSet=rs0 --bind_ip=${host} --port=${port} --nounixsocket --dbpath=.`);

export const redis: Start = ({ ports: [port], serve }) =>
  serve(port, `redis-server --bind ${host} --port ${port}`);

/** With one member, a client would take the loss of its connection for that of the cluster. */
export const redisCluster: Start = async ({ ports: [first, second, bus, otherBus], serve }) => {
  const member = (port: number, busPort: number, name: string): Promise<void> =>
    serve(
      port,
      `redis-server --bind ${host} --port ${port} --cluster-enabled yes --cluster-port ${busPort}
       --cluster-config-file ${port}.conf --cluster-announce-hostname ${name}
       --cluster-preferred-endpoint-type hostname`,
    );
  const cluster = (port: number, command: string) => run(`redis-cli -p ${port} cluster ${command}`);
  await Promise.all([member(first, bus, 'localhost'), member(second, otherBus, host)]);
  await cluster(first, 'addslotsrange 0 8191');
  await cluster(second, 'addslotsrange 8192 16383');
  await cluster(first, `meet ${host} ${second} ${otherBus}`);
  for (const port of [first, second])
    await until(async () => {
      const { stdout } = await cluster(port, 'info');
      if (!String(stdout).includes('cluster_state:ok')) throw new Error(String(stdout));
    });
  return second;
};

export const redisSentinel: Start = async (place) => {
  const [main, port] = place.ports;
  await redis(place);
  const names = 'sentinel resolve-hostnames yes\nsentinel announce-hostnames yes\n';
  const settings = `bind ${host}\nport ${port}\n${names}sentinel monitor main localhost ${main} 1\n`;
  writeFileSync(join(place.folder, 'sentinel.conf'), settings);
  await place.serve(port, 'redis-server sentinel.conf --sentinel');
  return port;
};

export const etcd: Start = ({ ports: [port, peer], serve }) =>
  serve(
    port,
    `etcd --listen-client-urls http://${host}:${port} --advertise-client-urls http://${host}:${port}
     --listen-peer-urls http://${host}:${peer} --initial-advertise-peer-urls http://${host}:${peer}
     --initial-cluster default=http://${host}:${peer}`,
  );

export const nats: Start = ({ ports: [port], serve }) =>
  serve(port, `nats-server -a ${host} -p ${port} -js -sd .`);

export const kafka: Start = async ({ folder, ports: [port, controller], serve }) => {
  const settings = [
    'process.roles=broker,controller',
    'node.id=1',
    `controller.quorum.voters=1@${host}:${controller}`,
    `listeners=PLAINTEXT://${host}:${port},CONTROLLER://${host}:${controller}`,
    `advertised.listeners=PLAINTEXT://localhost:${port}`,
    'controller.listener.names=CONTROLLER',
    'offsets.topic.replication.factor=1',
    'offsets.topic.num.partitions=1',
    'group.initial.rebalance.delay.ms=0',
    `log.dirs=${folder}/logs`,
  ];
  writeFileSync(join(folder, 'settings'), settings.join('\n'));
  await run('kafka-storage.sh format -c settings -t 5L6g3nShT-eMCtK--X86sw', { cwd: folder });
  await serve(port, 'kafka-server-start.sh settings');
};

export const rabbitmq: Start = async ({ folder, ports: [port, peer, mapper], serve }) => {
  mkdirSync(join(folder, 'data'));
  // Erlang would start this name server as a daemon, which outlives the test.
  await serve(mapper, `epmd -address ${host} -port ${mapper}`);
  const env = {
    HOME: folder,
    ERL_EPMD_PORT: `${mapper}`,
    RABBITMQ_NODENAME: 'dsp@localhost',
    RABBITMQ_NODE_IP_ADDRESS: host,
    RABBITMQ_NODE_PORT: `${port}`,
    RABBITMQ_DIST_PORT: `${peer}`,
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-kernel inet_dist_use_interface {127,0,0,1}',
    RABBITMQ_MNESIA_BASE: join(folder, 'data'),
    RABBITMQ_LOG_BASE: folder,
    RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'plugins'),
  };
  await serve(port, 'rabbitmq-server', { env });
};
