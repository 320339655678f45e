/**
 * Keeps the init scripts of ready-made databases from reaching the user's own databases, in every
 * runtime. They run in separate namespaces. If they cannot, they are checked for stray addresses:
 * those of databases that are not part of the system.
 */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Variables } from '../../core/host/confinement.ts';
import { userNamespaceFlags } from '../../core/host/privileges.ts';
import { usageError } from '../../core/errors.ts';
import { runSync } from '../../core/host/processes.ts';
import { outsideSockets } from '../../core/model/outside.ts';
import type { Confine } from '../../core/seams/role.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { openViewsOrWarn } from '../files/views.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';
import { envFilesIn } from './env-files.ts';
import { hidingSockets } from './host-sockets.ts';
import { describeStray, type Guarded, howToAllow, strayAddresses } from './stray-addresses.ts';

type Spec = Guarded & Pick<ClusterSpec, 'warn'>;

/**
 * Returns a function that gives the command prefix under which these init files run. They reach
 * their server through a Unix socket, so they get no network unless the system has outside hosts.
 */
export const confineInitFiles =
  (spec: Spec, supervise: () => Supervisor): Confine =>
  async (paths, variables = {}, folders) => {
    if (paths.length === 0) return [];
    const needsNetwork = spec.system.outside?.some((address) => 'host' in address) === true;
    const flags = ['--mount', ...(needsNetwork ? [] : ['--net']), ...userNamespaceFlags];
    const hasNamespaces = runSync('unshare', [...flags, 'true']).exitCode === 0;
    if (needsNetwork || !hasNamespaces) {
      const why = hasNamespaces ? 'the system has outside addresses' : 'namespaces are unavailable';
      const scripts = paths.filter((path) => path.endsWith('.sh'));
      // Even without a shell script, the variables must be checked, because psql can pass one to
      // `\connect`.
      if (scripts.length === 0 && Object.keys(variables).length > 0) scripts.push(paths[0]!);
      for (const path of scripts) checkScript(spec, path, variables, why);
    }
    if (!hasNamespaces) return [];
    const view = await viewFor(spec, folders, supervise());
    return [...view, 'unshare', ...flags, ...hidingSockets(spec)];
  };

/** The scripts were written for an image, so they must not change this host's files. */
async function viewFor(
  { system }: Spec,
  folders: readonly string[],
  supervisor: Supervisor,
): Promise<readonly string[]> {
  const owner = 'the init scripts';
  const real = [...folders, ...outsideSockets(system.outside)];
  const wanted = { owner, names: [owner], workingFolders: ['.'], real, isForImage: true };
  const views = (await openViewsOrWarn(wanted, supervisor, undefined))!;
  // Nothing watches the limit, because a script that fails is an error and never a verdict.
  views[Symbol.dispose]();
  return [...views.namespace(), ...views.enter(owner)];
}

/**
 * Throws if the script's code, its variables or a `.env` file has a stray address, and warns
 * otherwise. Every value in a `.env` file counts, because `source .env` overrides the environment.
 */
function checkScript(spec: Spec, path: string, variables: Variables, whyNotIsolated: string): void {
  const script = `the init script ${relative('.', path)}`;
  const code = readFileSync(path, 'utf8').replaceAll(/^[ \t]*#.*/gm, '');
  const sources = [
    ...envFilesIn('.', {}),
    { name: 'its code', variables: { '': code } },
    { name: 'its service', variables },
  ];
  const [stray] = sources.flatMap((source) => strayAddresses(spec, source));
  if (stray !== undefined)
    throw usageError(
      `${script} is not isolated (${whyNotIsolated}), and ${describeStray(stray)}, which is not a role of this system`,
      `remove that address, or use .sql files or --runtime docker; or, ${howToAllow(stray)}`,
    );
  spec.warn?.(
    `${script} is not isolated (${whyNotIsolated}): it can reach this host's databases and the internet`,
  );
}
