/** Turns the settings of an official database image into those of the ready-made role. */
import { basename } from 'node:path';
import { readText } from '../../compose/document.ts';
import type { ReadyMade } from '../../compose/images.ts';
import type { Service } from '../../compose/service.ts';
import { plainWords } from '../../../core/text/shell-words.ts';
import { at } from '../../compose/values.ts';
import { present } from '../../../core/data/present.ts';
import type { RoleDefinition } from '../define-role.ts';
import { mysql } from '../stock/mysql.ts';
import { postgres } from '../stock/postgres.ts';
import { redis } from '../stock/redis.ts';
import type { Storage } from './storage.ts';

export interface Converted {
  readonly role: RoleDefinition;
  /** What only the image understands. */
  readonly ignored: readonly string[];
}

/** Undefined if the service uses the image for another program, such as `psql`. */
export function readyMadeRole(
  kind: ReadyMade,
  service: Service,
  { files }: Storage,
): Converted | undefined {
  const words = serverArguments(service);
  if (words === undefined) return undefined;
  const unused = new Set(Object.keys(service.environment));
  const variable = (...names: readonly string[]): string | undefined => {
    for (const name of names) for (const each of [name, `${name}_FILE`]) unused.delete(each);
    return names.map((name) => valueOf(name, service, files)).find((value) => value);
  };
  const scripts = Object.keys(files).filter((path) => initScript.test(path));
  const init = scripts.length === 0 ? undefined : scripts.toSorted().map((path) => files[path]!);
  const { role, ignored } = converters[kind]({
    image: service.image,
    words,
    variable,
    init,
    files,
  });
  const isUsed = (path: string): boolean =>
    scripts.includes(path) ||
    words.includes(path) ||
    Object.values(service.environment).includes(path);
  return {
    role,
    ignored: [
      ...ignored,
      ...[...unused].map((name) => `environment.${name}`),
      ...Object.keys(files)
        .filter((path) => !isUsed(path))
        .map((path) => `volume ${path}`),
    ],
  };
}

const initScript = /^\/docker-entrypoint-initdb\.d(\/[^/]+\.(sql|sql\.gz|sh))?$/;

interface Input {
  readonly image: string | undefined;
  /** The server's arguments. */
  readonly words: readonly string[];
  /** The first of these variables that has a value. */
  readonly variable: (...names: readonly string[]) => string | undefined;
  readonly init: string[] | undefined;
  readonly files: Storage['files'];
}

const converters: Readonly<Record<ReadyMade, (input: Input) => Converted>> = {
  postgres({ image, words, variable, init, files }) {
    const { settings, ignored } = settingsIn(words, files);
    const user = variable('POSTGRES_USER');
    const password = variable('POSTGRES_PASSWORD');
    const trusts = variable('POSTGRES_HOST_AUTH_METHOD') === 'trust';
    const database = variable('POSTGRES_DB') ?? user;
    const port = variable('PGPORT');
    variable('PGDATA');
    const options = {
      image,
      init,
      settings: { ...present({ port }), ...settings },
      user,
      database,
      password: trusts ? undefined : password,
    };
    return { role: postgres(present(options)), ignored };
  },
  mysql({ image, words, variable, init, files }) {
    const { settings, ignored } = settingsIn(words, files);
    const either = (name: string) => variable(`MARIADB_${name}`, `MYSQL_${name}`);
    variable('MYSQL_ALLOW_EMPTY_PASSWORD', 'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD');
    const [user, password] = [either('USER'), either('PASSWORD')];
    const options = {
      image,
      init,
      settings,
      // The images create a user only if it has a password.
      ...(user && password && { user, password }),
      rootPassword: either('ROOT_PASSWORD'),
      database: either('DATABASE'),
    };
    return { role: mysql(present(options)), ignored };
  },
  redis({ image, words, files }) {
    const starts = words.flatMap((word, index) =>
      index === 0 || word.startsWith('--') ? [index] : [],
    );
    const options = starts.map((start, index) => words.slice(start, starts[index + 1]));
    const isOwn = ([flag = '']: readonly string[]) => /^--(dir|bind)$/.test(flag);
    const kept = options.filter((option) => !isOwn(option)).flat();
    return {
      role: redis({ image, arguments: kept.map((word) => files[word] ?? word) }),
      ignored: options.filter(isOwn).map(([flag]) => `command ${flag}`),
    };
  },
};

function serverArguments({
  entrypoint = [],
  command = [],
}: Service): readonly string[] | undefined {
  const all = [...entrypoint, ...command].filter((word) => !word.endsWith('docker-entrypoint.sh'));
  const isShell = /^(ba)?sh$/.test(basename(all[0] ?? '')) && all[1] === '-c';
  const words = isShell ? plainWords(all[2] ?? '') : all;
  // Sentinel is another program, and writes to its configuration file.
  if (words?.includes('--sentinel')) return undefined;
  const first = words?.[0];
  if (first === undefined || first.startsWith('-') || first.endsWith('.conf')) return words;
  const isServer = /^(postgres|mysqld|mariadbd|(redis|valkey)-server)$/.test(basename(first));
  return isServer ? words!.slice(1) : undefined;
}

/** `NAME_FILE` is the path of a secret with the value. */
function valueOf(
  name: string,
  { environment }: Service,
  files: Storage['files'],
): string | undefined {
  const file = files[environment[`${name}_FILE`] ?? ''];
  return environment[name] ?? (file && at(file, () => readText(file)).replace(/\n+$/, ''));
}

/** Of `-c name=value`, `--name=value`, `--name value` and `--name`. */
function settingsIn(words: readonly string[], files: Storage['files']) {
  const settings: Record<string, string> = {};
  const ignored: string[] = [];
  const rest = [...words];
  for (let word; (word = rest.shift()) !== undefined;) {
    const next = (): string | undefined => (rest[0]?.startsWith('-') ? undefined : rest.shift());
    const setting = word === '-c' ? next() : /^(?:--|-c\s*)(.+)/s.exec(word)?.[1];
    const [name, value = next() ?? 'ON'] = setting?.split(/=(.*)/s) ?? [];
    if (name === undefined || ownSettings.test(name)) ignored.push(`command ${name ?? word}`);
    else settings[name] = files[value] ?? value;
  }
  return { settings, ignored };
}

/** dsp decides where a server listens and stores its data. */
const ownSettings = /^(listen_addresses|data_directory|bind[-_]address|datadir|socket|user)$/;
