/**
 * Finds the registry from which a Yarn project installs, so that npm can fetch dsp's Node from it.
 *
 * It reads Yarn's files instead of asking Yarn, which may be missing under `npx`, or be a Corepack
 * shim that first downloads Yarn. This file runs on the project's older Node.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

const lockFiles = ['pnpm-lock.yaml', 'yarn.lock', 'package-lock.json'];

/** Flags and the environment for npm. They change nothing unless Yarn's settings name a registry. */
export function npmSettingsFor(folder, env) {
  const { registry, credential } = yarnSettings(folder, env);
  if (!registry) return { flags: [], env };
  // npm reads its variables in upper case too.
  const others = Object.entries(env).filter(([name]) => !/^npm_config_registry$/i.test(name));
  const withRegistry = { ...Object.fromEntries(others), npm_config_registry: registry };
  if (credential === undefined) return { flags: [], env: withRegistry };
  // npm expands the variable, so the secret is in no process list. A variable with the setting's
  // own name would be dropped by the shell script through which Yarn starts `node`.
  return {
    flags: [`--${addressOf(registry)}:${credential.name}=\${REGISTRY_CREDENTIAL}`],
    env: { ...withRegistry, REGISTRY_CREDENTIAL: credential.value },
  };
}

function yarnSettings(folder, env) {
  const lock = foldersUp(folder)
    .flatMap((each) => lockFiles.map((name) => join(each, name)))
    .find((path) => existsSync(path));
  if (!lock?.endsWith('yarn.lock')) return {};
  // Only the lock files of Yarn 2 and later, called Berry, have this entry.
  const isBerry = /^__metadata:/m.test(read(lock));
  return isBerry ? berrySettings(folder, env) : classicSettings(folder, env);
}

/** Yarn 1 prefers `.npmrc` to `.yarnrc`. It takes credentials from `.npmrc`, as npm does. */
function classicSettings(folder, env) {
  const folders = [folder, ...homeIn(env), ...foldersUp(folder)];
  const find = (name, pattern) =>
    folders.map((each) => pattern.exec(read(join(each, name)))?.[1]).find(Boolean);
  const ofYarnrc = find('.yarnrc', /^"?registry"?[: ]+"?([^"\s]+)/m);
  const ofNpmrc = find('.npmrc', /^\s*registry\s*=\s*["']?([^"'\s]+)/m);
  // `yarn run` exports the registry of `.yarnrc`, or its default, even if `.npmrc` overrides it.
  const exported = env.npm_config_registry || env.NPM_CONFIG_REGISTRY;
  const isChosen = exported !== (ofYarnrc ?? 'https://registry.yarnpkg.com');
  return { registry: (isChosen && exported) || env.YARN_REGISTRY || ofNpmrc || ofYarnrc };
}

/** Berry ignores npm's settings. A variable overrides the files, of which the nearest counts. */
function berrySettings(folder, env) {
  const files = [...foldersUp(folder), ...homeIn(env)].map((each) =>
    readYaml(join(each, '.yarnrc.yml')),
  );
  const valueIn = (sections, name) =>
    expand(sections.map((section) => section?.[name]).find(Boolean), env);
  const topLevel = (name) => env[variableOf(name)] || valueIn(files, name);
  const registry = withSlash(topLevel('npmRegistryServer'));
  if (!registry) return {};

  const names = new Set([registry, addressOf(registry)]);
  const sections = files
    .flatMap(({ npmRegistries }) => Object.entries(npmRegistries || {}))
    .filter(([url]) => names.has(withSlash(expand(url, env))))
    .map(([, section]) => section);
  const setting = (name) => (sections.length > 0 ? valueIn(sections, name) : topLevel(name));
  // Without this setting, Yarn sends no credentials for a package that has no scope.
  if (!['true', '1'].includes(setting('npmAlwaysAuth'))) return { registry };
  const token = setting('npmAuthToken');
  if (token) return { registry, credential: { name: '_authToken', value: token } };
  const ident = setting('npmAuthIdent');
  if (!ident) return { registry };
  const encoded = ident.includes(':') ? Buffer.from(ident).toString('base64') : ident;
  return { registry, credential: { name: '_auth', value: encoded } };
}

const withSlash = (url) => url && url.replace(/\/?$/, '/');

/** Both Yarn and npm name a registry without its scheme, as `//host/path/`. */
const addressOf = (url) => url.replace(/^\w+:/, '');

/** `npmAuthToken` is `YARN_NPM_AUTH_TOKEN`. */
const variableOf = (name) => `YARN_${name.replace(/[A-Z]/g, '_$&').toUpperCase()}`;

/** Replaces `${NAME}`, `${NAME-fallback}` and `${NAME:-fallback}`. */
const expand = (text, env) =>
  text?.replace(/\$\{(\w+)(?:(:?-)([^}]*))?\}/g, (_, name, operator, fallback) => {
    const value = (operator === ':-' ? env[name] || undefined : env[name]) ?? fallback;
    if (value === undefined) throw new Error(`.yarnrc.yml needs the variable ${name}`);
    return value;
  });

/** Every value is a string, as it is for Yarn. */
function readYaml(path) {
  const { parse } = createRequire(import.meta.url)('yaml');
  try {
    return parse(read(path), { schema: 'failsafe', uniqueKeys: false }) || {};
  } catch (cause) {
    // The parser's message quotes the line, which may hold a token.
    throw new Error(`${path} is not valid YAML`, { cause });
  }
}

const read = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : '');

const homeIn = ({ HOME }) => (HOME ? [HOME] : []);

const foldersUp = (folder) =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersUp(dirname(folder))];
