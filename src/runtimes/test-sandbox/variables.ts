/**
 * The nodes' check for the addresses of foreign databases (`../user-databases`), for a test
 * command. An address that it could reach is refused. Any other only gets a warning, because it may
 * be unused, or belong to a server that the tests start on their private loopback.
 */
import { usageError } from '../../core/errors.ts';
import type { Invocation } from '../../core/host/confinement.ts';
import { runSync } from '../../core/host/processes.ts';
import { formatOutside } from '../../core/model/outside.ts';
import type { System } from '../../core/seams/system.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { requirements } from '../network/namespaces/available.ts';
import { databaseRoleFor, hasDatabaseRole } from '../user-databases/refuse-strays.ts';
import {
  describeStray,
  howToAllow,
  type StrayAddress,
  strayAddresses,
} from '../user-databases/stray-addresses.ts';
import { noTestMounts } from './available.ts';
import { type TestSettings, testSettingsOf } from './settings.ts';
import { ownAddressesOf, type SandboxSpec } from './spec.ts';

type TestStray = StrayAddress & Pick<TestSettings, 'isWritten'>;

/** Returns the check. Without isolation, it also warns of what it cannot protect. */
export function variableCheck(
  spec: SandboxSpec,
  whyNotIsolated: string | undefined,
): (invocation: Invocation) => void {
  const isIsolated = whyNotIsolated === undefined;
  const subject = `the test command${isIsolated ? '' : ` is not isolated (${whyNotIsolated})`}`;
  return (invocation) => {
    const strays = hasDatabaseRole(spec.system) ? straysIn(spec, invocation, isIsolated) : [];
    const refused = strays.filter(({ address }) => !isIsolated || 'path' in address);
    if (refused.length > 0)
      throw usageError(
        `${subject}: ${describeStray(refused[0]!)}, which is not a role of this system`,
        `${isIsolated ? howToRedirect(spec.system, refused) : howToRemove(refused)}; or, ${howToAllow(refused[0]!)}`,
      );
    if (strays.length > 0)
      spec.warn(
        `${subject}: ${describeStray(strays[0]!)}, which it cannot reach; if it is used, ${howToRedirect(spec.system, strays)}`,
      );
    if (!isIsolated) spec.warn(`${subject}: ${describeExposure(whyNotIsolated)}`);
  };
}

function straysIn(
  spec: SandboxSpec,
  invocation: Invocation,
  isIsolated: boolean,
): readonly TestStray[] {
  const own = new Set(ownAddressesOf(spec).map(formatOutside));
  // In the host's network, a role's name that resolves is another server, as in a dev container.
  const meansRole = (name: string): boolean => isIsolated || !resolves(name);
  return testSettingsOf(invocation).flatMap((source) => {
    const effective = { ...invocation.environment, ...source.variables };
    const strays = strayAddresses(spec, source, effective, meansRole).filter(
      ({ address }) => !own.has(formatOutside(address)),
    );
    return source.isWritten ? Array.from(strays, (each) => ({ ...each, isWritten: true })) : strays;
  });
}

const resolvedNames = new Map<string, boolean>();

/** Node.js has no synchronous look-up, so this takes a process. If that fails, it is true. */
function resolves(name: string): boolean {
  if (!resolvedNames.has(name)) {
    const code = "dns.lookup(process.argv[1], (error) => error && console.log('unknown'))";
    const env = { ...process.env, NODE_OPTIONS: '' };
    const { stdout } = runSync(process.execPath, ['-e', code, name], { env });
    resolvedNames.set(name, stdout !== 'unknown\n');
  }
  return resolvedNames.get(name)!;
}

function howToRedirect(system: System, strays: readonly TestStray[]): string {
  const settings = strays.flatMap((stray) => (stray.variable ? settingsFor(system, stray) : []));
  if (settings.length === 0) return 'use the name and port of a role there';
  const { isWritten, source } = strays[0]!;
  return `set ${[...new Set(settings)].join(' ')} in ${isWritten ? source : 'the shell'}`;
}

/** Assignments that lead to the matching role, in the form of the value and without a password. */
function settingsFor(system: System, stray: StrayAddress): readonly string[] {
  const { variable, value, address } = stray;
  const host = databaseRoleFor(system, stray);
  if (host === undefined) return [];
  const role = system.roles[host]!;
  const port = role.ports!.client;
  const scheme = /^[\w+]+(?=:\/\/)/.exec(value)?.[0];
  const url = role.url?.({ host, port })?.replace(/(\/\/[^:@/]*):[^@/]+@/, '$1:PASSWORD@');
  if (scheme && url) return [`${variable}=${commandLine([url.replace(/^\w+/, scheme)])}`];
  if (/[=@]|:\/\//.test(value)) return [`${variable}='<the same, with ${host}:${port}>'`];
  if (/:\d+$/.test(value)) return [`${variable}=${host}:${port}`];
  const hasOtherPort = 'port' in address && address.port !== port && variable.endsWith('HOST');
  const portSetting = `${variable.replace(/HOST$/, 'PORT')}=${port}`;
  return [`${variable}=${host}`, ...(hasOtherPort ? [portSetting] : [])];
}

/** An empty value would be bad advice: most drivers then fall back to localhost. */
function howToRemove(strays: readonly TestStray[]): string {
  const { isWritten, source } = strays[0]!;
  if (isWritten) return `remove that address from ${source}`;
  const settings = strays.map(({ variable, value }) => {
    const scheme = /^[\w+:]+:\/\//.exec(value)?.[0] ?? '';
    return `${variable}=${scheme}unused.invalid`;
  });
  return `if the tests do not need it, set ${[...new Set(settings)].join(' ')} in the shell`;
}

function describeExposure(whyNotIsolated: string): string {
  const sockets = noTestMounts() === undefined ? '' : ', a Unix socket';
  const remedy = whyNotIsolated === '--network host' ? '' : `; isolation needs ${requirements}`;
  return `dsp has checked its variables and .env files, but through an address in code or other files${sockets} or a driver's default, it can change this host's databases, a development server or any outside service${remedy}`;
}
