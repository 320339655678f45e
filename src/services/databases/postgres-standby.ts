/**
 * A ready-made role of streaming standbys of a PostgreSQL server. A node copies the primary with
 * pg_basebackup at its first start, and streams through its link, so faults reach the replication.
 */
import { dirname, join } from 'node:path';
import { harnessError } from '../../core/errors.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type { RoleNode } from '../../core/seams/role.ts';
import type { OptionValues } from '../../core/seams/system.ts';
import type { RoleDefinition, StandbyOptions } from '../../config/definitions/define-role.ts';
import type { DatabaseSettings } from './options.ts';
import { asProcess } from './postgres-process.ts';
import { type Account, postgresFlags } from './postgres-template.ts';
import { startPeriodMs } from './template-role.ts';

/** What a standby takes from its primary. */
export interface Primary {
  /** The fields that are the same in both roles, such as `image` and `url`. */
  readonly shared: RoleDefinition;
  readonly account: Account;
  readonly port: number;
  /** A standby refuses to start with lower limits than its primary, such as `max_connections`. */
  settings(options: OptionValues): DatabaseSettings;
  /** The path of the installed server. */
  findServer(signal: AbortSignal): Promise<string>;
}

/** The copy of the primary has its access rules, and says how to reach it. */
const decidedByCopy = /^(hba_file|primary_conninfo|primary_slot_name)$/;

export function postgresStandby(primary: Primary, given: StandbyOptions): RoleDefinition {
  const { shared, account } = primary;
  const { port = primary.port } = given;
  let server: string | undefined;
  const flagsOf = ({ options }: RoleNode, overrides: DatabaseSettings): readonly string[] => {
    const all = { ...primary.settings(options), ...given.settings, port, ...overrides };
    const kept = Object.entries(all).filter(([name]) => !decidedByCopy.test(name));
    return postgresFlags(Object.fromEntries(kept));
  };
  return {
    ...shared,
    ports: { client: port, peers: [] },
    replicaOf: given.primary,
    dependsOn: [given.primary],
    async prepare({ runtime, signal }) {
      if (!traitsOf(runtime).usesImages) server = await primary.findServer(signal);
    },
    environment: (node) => ({
      PGHOST: node.nodes[given.primary]!.host,
      PGPORT: String(primary.port),
      PGUSER: account.user,
      PGPASSWORD: account.password,
      PGDATABASE: account.database,
      PGAPPNAME: given.applicationName ?? node.id,
      // dsp recognises the stream only if it can read its start.
      PGSSLMODE: 'disable',
      PGGSSENCMODE: 'disable',
    }),
    command(node) {
      if (traitsOf(node.runtime).usesImages) return [];
      if (server === undefined) throw harnessError('a ready-made role was not prepared');
      const overrides = { listen_addresses: node.listenHost, unix_socket_directories: '' };
      const start = asProcess(node, copyOf(node), [server, ...flagsOf(node, overrides)]);
      return [
        'sh',
        '-c',
        cloneOnce,
        'sh',
        `${dirname(server)}/`,
        ...cloneArguments(node),
        ...start,
      ];
    },
    container: (node) => ({
      entrypoint: ['sh', '-c', cloneOnce, 'sh', '', ...cloneArguments(node)],
      command: ['sh', '-c', asImageUser, copyOf(node), ...flagsOf(node, { listen_addresses: '*' })],
      startPeriodMs,
    }),
  };
}

const copyOf = ({ dataFolder }: RoleNode): string => join(dataFolder, 'db');

/** The folder and the replication slot of a node. */
const cloneArguments = (node: RoleNode): string[] => [
  copyOf(node),
  `dsp_${node.id.toLowerCase().replaceAll(/[^a-z\d]/g, '_')}`.slice(0, 63),
];

/**
 * A script that copies the primary to $2 unless that exists, and then runs the arguments from $4
 * on. $1 is the prefix of PostgreSQL's programs.
 *
 * The official image admits no replication from other hosts, so the script adds that rule as the
 * superuser. The slot ($3) keeps the primary's log while the standby is down. The variables that it
 * unsets could come from the user's shell, and are meant for another server. As for a template, the
 * copy is synced only on FUSE, and the rename makes it atomic under a kill.
 */
const cloneOnce = `set -e
bin=$1 copy=$2 slot=$3
shift 3
unset PGHOSTADDR PGSERVICE PGOPTIONS PGREQUIREAUTH PGCHANNELBINDING PGSSLNEGOTIATION PGTARGETSESSIONATTRS
clone() {
  rm -rf "$copy.new"
  "\${bin}psql" -Xwq -v ON_ERROR_STOP=1 -o /dev/null <<SQL &&
COPY (SELECT 'host replication all all $method') TO PROGRAM 'cat >> pg_hba.conf';
SELECT pg_reload_conf();
SELECT pg_create_physical_replication_slot('$slot', true)
  WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = '$slot');
SELECT pg_sleep(0.05);
SQL
  "\${bin}pg_basebackup" -w -D "$copy.new" -R -c fast -S "$slot" $nosync
}
if [ ! -d "$copy" ]; then
  if [ -n "$PGPASSWORD" ]; then method=md5; else method=trust; fi
  case $(stat -f -c %T "\${copy%/*}") in fuse*) nosync= flush=sync ;; *) nosync=-N flush=true ;; esac
  tries=1
  until clone; do
    [ $tries -lt 10 ] || exit 1
    tries=$((tries + 1))
    sleep 1
  done
  chmod 700 "$copy.new"
  mv "$copy.new" "$copy"
  $flush "\${copy%/*}"
fi
exec "$@"`;

/**
 * A script that gives the data folder ($0) to the image's user, and starts the server on it as that
 * user, with its arguments. The official images have gosu or su-exec.
 */
const asImageUser = `set -e
rm -f "$0/postmaster.pid"
set -- postgres -D "$0" "$@"
[ "$(id -u)" = 0 ] || exec "$@"
mkdir -p /run/postgresql
chown -R postgres "\${0%/*}" /run/postgresql
for tool in gosu su-exec; do
  if command -v $tool >/dev/null; then exec $tool postgres "$@"; fi
done
exec setpriv --reuid postgres --regid postgres --clear-groups "$@"`;
