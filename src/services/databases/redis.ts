/**
 * `redis()`: a ready-made role with one Redis or Valkey server. Each node starts with an empty data
 * folder.
 */
import { resolve } from 'node:path';
import { environmentError, messageOf, usageError } from '../../core/errors.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { installedPaths } from '../../core/host/installed.ts';
import type { Address, OptionValues } from '../../core/seams/system.ts';
import { readText } from '../../core/text/decode-text.ts';
import { refuseUnsteppable } from '../../simulator/stepping/steppable.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import type { StatusContext } from '../../config/definitions/define-server.ts';
import { firstReply } from './first-reply.ts';
import {
  checkRoleOptions,
  validatedPort,
  databaseSettingsOf,
  type DatabaseSettings,
  type StockOptions,
} from './options.ts';
import { shortVersion, versionOf } from './setup.ts';
import { urlOf } from './url.ts';

/** The options of the ready-made role `redis`. */
export interface RedisOptions extends StockOptions {
  /** Arguments of `redis-server`, such as a configuration file. `settings` override them. */
  readonly arguments?: readonly string[] | undefined;
}

/** The installed Redis or Valkey, or the official image under Docker. It is empty in each run. */
export function redis(given: RedisOptions = {}): RoleDefinition {
  checkRoleOptions('redis', given, ['image', 'settings', 'arguments']);
  // As for `redis-server`, a first argument that is not a flag is the configuration file.
  const [first = '--', ...rest] = given.arguments ?? [];
  const file = first.startsWith('--') ? undefined : resolve(first);
  const argumentsFor = (options: OptionValues, configPath = file): readonly string[] => [
    ...(configPath === undefined ? (given.arguments ?? []) : [configPath, ...rest]),
    ...flagsOf(databaseSettingsOf(given, options)),
  ];
  const configured = [...directivesIn(file), ...argumentsFor({})];
  const port = validatedPort('redis', valueOf('--port', configured) ?? 6379);
  const password = valueOf('--requirepass', configured);
  // `prepare` replaces this with the installed server's name and version.
  let version = 'Redis';
  return {
    image: given.image ?? 'redis:8',
    ports: { client: port },
    probe: 'redis',
    readyMade: true,
    dataFolder: '/data',
    // For the simulator, which steps the real server: its threads take turns in virtual time.
    stepped: {
      protocol: 'redis',
      secrets: [password ?? ''],
      environment: oneArena,
      prepared: () => ({ version }),
    },
    async prepare({ runtime, signal, note }) {
      if (traitsOf(runtime).usesImages) return;
      const server = findRedis(given.image);
      if (traitsOf(runtime).isVirtual) refuseUnsteppable(server);
      version = shortVersion(await versionOf(server, signal), 'Redis');
      if (given.image !== undefined) note?.(`${version} stands in for ${given.image}`);
    },
    command({ runtime, options, listenHost, dataFolder }) {
      if (traitsOf(runtime).usesImages) return [];
      const overrides = { ...fixedSettings, port, bind: listenHost, dir: dataFolder };
      const flags = flagsOf(
        traitsOf(runtime).isVirtual ? { ...overrides, ...steppedSettings } : overrides,
      );
      return [findRedis(given.image), ...argumentsFor(options), ...flags];
    },
    // Given only arguments, each image starts its own server: redis-server or valkey-server.
    container: ({ options }) =>
      file === undefined
        ? { command: argumentsFor(options) }
        : { command: argumentsFor(options, fileInContainer), files: { [fileInContainer]: file } },
    ready: (address, context) => hasLoaded(address, password, context),
    url: (address) => urlOf('redis', address, { password }),
  };
}

/** Settings that override the user's outside Docker. */
const fixedSettings = {
  // As in the images. Protected mode would refuse clients from other addresses.
  'protected-mode': 'no',
  // A configuration file may name the files of a server that runs on this host.
  daemonize: 'no',
  pidfile: '',
  logfile: '',
  unixsocket: '',
};

/**
 * Settings for the simulator. It cannot step jemalloc's background thread, and I/O threads spin
 * while they wait.
 */
const steppedSettings = { 'jemalloc-bg-thread': 'no', 'io-threads': 1 };
/**
 * Gives jemalloc one arena in the simulator. Otherwise the figures in INFO would depend on the
 * number of processors.
 */
const oneArena = { MALLOC_CONF: 'narenas:1', JE_MALLOC_CONF: 'narenas:1' };

const fileInContainer = '/etc/dsp-redis.conf';

/** The directives with one value in a configuration file, as arguments. */
function directivesIn(file: string | undefined): readonly string[] {
  if (file === undefined) return [];
  try {
    const found = readText(file).matchAll(/^[ \t]*(\w+)[ \t]+(["']?)(.*?)\2\s*$/gm);
    return [...found].flatMap(([, name, , value]) => [`--${name}`, value!]);
  } catch (cause) {
    throw usageError(`redis(): cannot read the configuration file: ${messageOf(cause)}`);
  }
}

const flagsOf = (settings: DatabaseSettings): readonly string[] =>
  Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)]);

const valueOf = (flag: string, all: readonly string[]): string | undefined =>
  all.includes(flag) ? all[all.lastIndexOf(flag) + 1] : undefined;

/** If both are installed, the image's name decides. */
function findRedis(image = ''): string {
  const names = ['redis-server', 'valkey-server'];
  const [server] = (/valkey/.test(image) ? names.toReversed() : names).flatMap(installedPaths);
  if (server !== undefined) return server;
  throw environmentError(
    'neither Redis nor Valkey is installed',
    'apt-get install redis-server, or conda install -c conda-forge valkey-server, or --runtime docker',
  );
}

/**
 * Sends PING, and throws if the server is not ready. While it reads its data from disk, it replies
 * to commands with `-LOADING`.
 */
async function hasLoaded(
  address: Address,
  password: string | undefined,
  context: StatusContext,
): Promise<void> {
  const commands = [...(password ? [['AUTH', password]] : []), ['PING']];
  // In Redis's protocol, a command is an array of length-prefixed strings.
  const bulk = (word: string): string => `$${Buffer.byteLength(word)}\r\n${word}\r\n`;
  const request = commands.map((words) => `*${words.length}\r\n${words.map(bulk).join('')}`);
  const isComplete = (reply: string): boolean => reply.split('\r\n').length > commands.length;
  const reply = await firstReply(address, request.join(''), isComplete, context);
  const refusal = /^-((?:LOADING|DENIED) .*)/m.exec(reply);
  if (refusal !== null) throw new Error(refusal[1]);
}
