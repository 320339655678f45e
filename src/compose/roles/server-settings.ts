/**
 * Reads a database's settings from its arguments and configuration files. The server never gets the
 * files themselves: their paths are those of a container, and on this host `/var/lib/mysql` is the
 * user's own database.
 */
import { posix } from 'node:path';
import type { ReadyMade } from '../project/images.ts';
import type { MountedFiles } from './mounted-files.ts';

export type ServerSetting = readonly [name: string, ...values: string[]];

/**
 * Parses a server's arguments. Redis's configuration file becomes a setting with the name `''`.
 * Settings that are left out are appended to `ignored`.
 */
export function settingsInCommand(
  kind: ReadyMade,
  words: readonly string[],
  ignored: string[],
): ServerSetting[] {
  const settings: [string, ...string[]][] = [];
  const rest = [...words];
  for (let word; (word = rest.shift()) !== undefined;) {
    // Redis takes `[FILE] --name value value …`.
    if (kind === 'redis') {
      if (word.startsWith('--')) settings.push([word.slice(2)]);
      else if (settings.length === 0) settings.push(['', word]);
      else settings.at(-1)!.push(word);
      continue;
    }
    // `-c name=value`, `--name=value`, `--name value` or `--name`.
    const next = (): string | undefined => (rest[0]?.startsWith('-') ? undefined : rest.shift());
    const setting = word === '-c' ? next() : /^(?:--|-c\s*)(.+)/s.exec(word)?.[1];
    const [name, value = next() ?? 'ON'] = setting?.split(/=(.*)/s) ?? [];
    if (name === undefined) ignored.push(`command ${word}`);
    else settings.push([name, value]);
  }
  const isReserved = ([name]: ServerSetting): boolean => reservedSettings[kind].test(name);
  ignored.push(...settings.filter(isReserved).map(([name]) => `command ${name}`));
  return settings.filter((setting) => !isReserved(setting));
}

/** dsp decides where a server listens and stores its data. */
const reservedSettings = {
  postgres: /^(listen_addresses|data_directory)$/,
  mysql: /^(bind[-_]address|datadir|socket|user)$/,
  redis: /^(dir|bind)$/,
};

/**
 * Settings that are dropped from configuration files. They depend on the image's locales and
 * programs, or only enlarge the template, the initialised data folder that each node starts from.
 */
const ignoredInFiles =
  /^(lc_\w+|\w+_command|logging_collector|supervised|skip-networking|innodb-(log-file-size|redo-log-capacity))$/;

/**
 * Settings that name a file which the server only reads. Other paths are dropped, because the
 * server might write to the user's files.
 */
const namesInput = /^((hba|ident|init)[-_]file|aclfile|loadmodule|(ssl|tls)[-_].*)$/;

interface Source {
  readonly image: string;
  readonly files: MountedFiles;
  readonly ignored: string[];
}

/** Returns the settings from the configuration files and then the command's, with host paths. */
export function withFiles(
  kind: ReadyMade,
  command: readonly ServerSetting[],
  { image, files, ignored }: Source,
): ServerSetting[] {
  // The command's settings that name a configuration file. Such a file replaces the default files,
  // unless it is MySQL's `defaults-extra-file`.
  const namesFile = /^(|include|config[-_]file|defaults(-extra)?-file)$/;
  const fileSettings = command.filter(([name]) => namesFile.test(name));
  const readsDefaultFiles = fileSettings.every(([name]) => name === 'defaults-extra-file');
  const paths = [
    ...(readsDefaultFiles ? defaultConfigFiles(kind, files) : []),
    ...fileSettings.map(([, path = '']) => path),
  ];
  const ignore = (name: string): ServerSetting[] => {
    ignored.push(`setting ${name}`);
    return [];
  };
  // Translates a setting whose value is a container path, or drops it. A password may begin with a
  // slash without being a path, and the binary log keeps only its file name.
  const onHost = (setting: ServerSetting): ServerSetting[] => {
    const [name, value = '', ...rest] = setting;
    if (!value.startsWith('/') || /pass$|auth$/.test(name)) return [setting];
    if (/^log[-_]bin$/.test(name)) return [[name, posix.basename(value)]];
    const path = namesInput.test(name) ? files.find(value) : undefined;
    if (path !== undefined) return [[name, path, ...rest]];
    // The server cannot work without these files, so `read` is called to throw for the missing one.
    // Otherwise the failures that follow would be blamed on the service.
    if (/^(aclfile|loadmodule)$/.test(name)) files.read(value);
    return ignore(name);
  };
  const inFiles = paths
    // Redis's image works in /data.
    .flatMap((path) => readers[kind](posix.resolve('/data', path), files, image))
    .filter(([name]) => !reservedSettings[kind].test(name))
    .flatMap((setting) => (ignoredInFiles.test(setting[0]) ? ignore(setting[0]) : onHost(setting)));
  return [
    ...(kind === 'mysql' ? inFiles.map(loosely) : inFiles),
    ...command.filter((setting) => !fileSettings.includes(setting)).flatMap(onHost),
  ];
}

/** With `loose-`, MariaDB only warns about a setting that just MySQL has, and vice versa. */
const loosely = ([name, ...values]: ServerSetting): ServerSetting => [
  name === 'port' ? name : `loose-${name}`,
  ...values,
];

function defaultConfigFiles(kind: ReadyMade, { find, list }: MountedFiles): readonly string[] {
  if (kind === 'redis') return [];
  if (kind === 'postgres')
    return ['/usr', '/usr/local']
      .map((prefix) => `${prefix}/share/postgresql/postgresql.conf.sample`)
      .filter(find);
  const folders = ['mariadb.conf.d', 'conf.d', 'mysql.conf.d'];
  return [
    ...folders.flatMap((folder) => list(`/etc/mysql/${folder}`, '.cnf')),
    ...['/etc/my.cnf', '/etc/mysql/my.cnf'].filter(find),
  ];
}

type Reader = (path: string, files: MountedFiles, image: string) => ServerSetting[];

/** For each database, a parser of its configuration file that follows includes. */
const readers: Readonly<Record<ReadyMade, Reader>> = {
  postgres: (path, files, image) =>
    linesOf(files.read(path)).flatMap((line): ServerSetting[] => {
      // `name = value` or `name = 'value'`; the equals sign is optional.
      const [, key, quoted, plain = ''] =
        /^([\w.]+)\s*=?\s*(?:'((?:''|\\.|[^'\\])*)'|([^\s#]*))/.exec(line) ?? [];
      if (key === undefined) return [];
      const name = key.toLowerCase();
      const value = quoted?.replaceAll(/['\\](.)/g, '$1') ?? plain;
      if (!/^include(_dir|_if_exists)?$/.test(name)) return [[name, value]];
      const other = posix.resolve(path, '..', value);
      return (name === 'include_dir' ? files.list(other, '.conf') : [other])
        .filter((each) => name === 'include' || files.find(each))
        .flatMap((each) => readers.postgres(each, files, image));
    }),
  mysql(path, files, image) {
    // The `[group]` sections that the server reads.
    const groups = new Set([
      'mysqld',
      'server',
      ...(/mariadb/.test(image) ? ['mariadb', 'mariadbd', 'client-server'] : []),
    ]);
    let group = '';
    return linesOf(files.read(path)).flatMap((line): ServerSetting[] => {
      const [, isFolder, other] = /^!include(dir)?\s+(.*)/.exec(line) ?? [];
      if (other !== undefined)
        return (isFolder ? files.list(other, '.cnf') : [other].filter(files.find)).flatMap((each) =>
          readers.mysql(each, files, image),
        );
      group = /^\[(.*?)\]/.exec(line)?.[1]?.toLowerCase() ?? group;
      // `name`, `name = value` or `name = "value"`, without any `loose-` prefix.
      const [, name, , quoted, plain = 'ON'] =
        /^(?:loose[-_])?([\w.-]+)\s*(?:=\s*(?:(["'])(.*?)\2|([^#]*)))?/.exec(line) ?? [];
      if (name === undefined || !groups.has(group)) return [];
      return [[name.replaceAll('_', '-'), quoted ?? plain.trim()]];
    });
  },
  redis: (path, files, image) =>
    linesOf(files.read(path)).flatMap((line): ServerSetting[] => {
      // A line is a list of words, each of which may be in double or single quotes.
      const [name = '', ...values] = Array.from(
        line.matchAll(/"((?:\\.|[^"\\])*)"|'([^']*)'|\S+/g),
        ([plain, double, single]) => double?.replaceAll(/\\(.)/g, '$1') ?? single ?? plain,
      );
      if (name !== 'include') return [[name.toLowerCase(), ...values]];
      // `include folder/*.conf` includes all files with that ending.
      const [other = '', ending] = posix.resolve('/data', values[0] ?? '').split('/*');
      return (ending === undefined ? [other] : files.list(other, ending)).flatMap((each) =>
        readers.redis(each, files, image),
      );
    }),
};

/** The trimmed lines, without empty ones and comments. */
const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#;]/.test(line));
