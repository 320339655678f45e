/** Tells the servers of a Compose file from the jobs, proxies and tools around them. */
import { imageName } from '../../../../compose/project/images.ts';
import { isTool } from '../../stock-servers.ts';
import { hasPart, productOfCommand, startsProgram } from '../products.ts';
import { memberName } from './families.ts';
import type { ServiceFacts } from './service-facts.ts';

/**
 * A `job` sets the cluster up and exits, and a `helper` does so and stays. A `tool` is a console, a
 * monitor or a client. A `server` is anything else, including an application.
 */
export type Purpose = 'server' | 'job' | 'helper' | 'proxy' | 'tool';

export function purposeOf(facts: ServiceFacts): Purpose {
  const { name, service, command, script, product } = facts;
  const image = imageName(facts.image);
  if (service.isJob || exitsAtOnce.test(service.command?.join(' ') ?? '')) return 'job';
  if (proxy.test(image) || proxyProgram.test(service.command?.join(' ') ?? command)) return 'proxy';
  if (hasPart('router').test(name) && /mysql/i.test(facts.settings)) return 'proxy';
  // A script that all services of an image share may start a server for only some of them.
  const hasOwnCommand = (service.command ?? service.entrypoint) !== undefined;
  if (productOfCommand(hasOwnCommand ? script : command) || imageEntrypoint.test(command))
    return 'server';
  const runsClient = clientProgram.test(hasOwnCommand ? script : command);
  const isNamedJob = (jobName.test(name) || jobImage.test(image)) && service.ports.length === 0;
  if (isNamedJob || (runsClient && setUpWords.test(script)) || /^init\b/.test(command))
    return idles.test(script) ? 'helper' : 'job';
  // `isTool` counts ZooKeeper, which is only a tool to a web application.
  if (toolImage.test(image) || (isTool(image) && product?.client !== 'zookeeper')) return 'tool';
  // Consul calls the members without a vote clients.
  const isAgent = /^agent\b/.test(command);
  if (runsClient || idlesOnly.test(command) || (toolName.test(name) && !isAgent)) return 'tool';
  return hasOwnCommand && runsOnlyScript(facts) ? 'job' : 'server';
}

/** Whether it uses a server's image for a script, and shows no sign of being a member. */
const runsOnlyScript = ({ name, service, command, script, product }: ServiceFacts): boolean =>
  product?.programs !== undefined &&
  /^\S*sh\b/.test(command) &&
  !/entrypoint|\bexec\b|start/.test(script) &&
  service.ports.length === 0 &&
  !/\d|-.$/.test(name) &&
  !memberName.test(name);

const proxies =
  'haproxy nginx envoy traefik caddy pgbouncer pgpool pgcat proxysql mysql-?router twemproxy predixy toxiproxy';
const proxy = hasPart(`${proxies} proxy`);
const proxyProgram = startsProgram(String.raw`${proxies} etcd\s(grpc-proxy|gateway)`);

const toolWords = `
  (web)?ui gui console dashboards? exporter insight commander browser viewer visuali[sz]er
  cli client box tools? connect ksql(db)? schema-registry rest control-center`;
const toolImage = hasPart(`${toolWords}
  manager admin express vision surveyor kowl kcat kafkacat cmak burrow etcdkeeper e3w zoonavigator
  zkui cerebro pushgateway management-center pmm mc backup stats?`);
const toolName = hasPart(`${toolWords}
  producer consumer publisher subscriber bench(mark)? tests?(?!.*\\d) tester workload loadgen frontend`);

const jobName = hasPart(
  'init initiali[sz]er? initiator set-?up creat(e|or) configure configurator migrat(e|ions?)',
);

const jobImage = hasPart('mysql-shell redis-trib');

const clientProgram = startsProgram(String.raw`
  (redis|valkey)-(cli|benchmark) redis-trib(\.rb)? etcdctl kafka-(topics|configs|acls|console-\w+)(\.sh)?
  rpk\s(topic|cluster) zkCli\.sh nats psql pgbench mysql mysqlsh mariadb mongo mongosh cqlsh mc
  cockroach\s(init|sql|workload)`);

/** The image's own start script, which a custom command calls after its preparations. */
const imageEntrypoint = /docker-entrypoint\.sh\s+(-|$)|\/docker\/run\b|\/bitnami\/.*run\.sh/;

const setUpWords =
  /creat|\binit|\bmeet\b|add-?(node|instance|shard)|change (master|replication)|replicaof|slaveof|group_replication|\.(sql|js)\b/i;

/** Such a service exists only to build the image of the others. */
const exitsAtOnce = /^((\/bin\/)?true|echo [^;&|]*)$/;

const idleCommands = String.raw`sleep (inf\w*|\d{4,})|tail -[fF] /dev/null`;
const idles = new RegExp(idleCommands);
const idlesOnly = new RegExp(String.raw`^(\S*sh -c )?(${idleCommands}|(/bin/)?(ba)?sh)\s*$`);
