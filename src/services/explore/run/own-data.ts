/**
 * Refuses to explore a database that does not belong to the run, because an exploration installs
 * triggers and rewrites rows. A role's command can name any folder or forward to any server, so the
 * check asks the server for its uptime and its files.
 */
import { messageOf, usageError } from '../../../core/errors.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { type Deployment, roleAt } from '../../../core/model/roles.ts';
import { roleOf } from '../../../core/model/topology.ts';
import { protocolOfUrl } from '../../../wire/protocols/registry.ts';
import type { GuardedNode, StartGuard } from '../../../core/seams/start-guard.ts';
import { Unexplorable } from '../seams.ts';
import type { Origin } from '../../../wire/protocols/common/store.ts';
import { urlAt } from '../../../run/inspections/actions-run.ts';
import { isStore } from './refusals.ts';

/** Allows for servers that round their uptime or their start time to whole seconds. */
const uptimeSlackSeconds = 2;

/**
 * Returns the check that runs on each database node when it starts, and again after the set-up.
 * Call this just before the cluster starts: uptimes are compared with the time of the call.
 */
export function ownDataGuard(deployment: Deployment): StartGuard {
  const { system, topology } = deployment;
  const startMs = performance.now();
  return {
    roles: topology.roles
      .filter(({ name, job }) => !job && isStore(system.roles[name]!))
      .map(({ name }) => name),
    async check(guarded, when) {
      const url = urlAt(roleAt(deployment, guarded.node), guarded.address, 'adminUrl');
      const state = protocolOfUrl(url)?.state;
      if (state === undefined) return;
      const { readOrigin } = await state.load();
      let origin: Origin;
      try {
        origin = await readOrigin(url, guarded.foreignPath !== undefined);
      } catch (cause) {
        // A job or `setUp` may still create the account, so only the later check fails.
        if (when === 'at-start') return;
        throw originUnreadable(guarded.node, cause);
      }
      const role = roleOf(topology, guarded.node)!.name;
      if (origin.uptimeSeconds > (performance.now() - startMs) / 1000 + uptimeSlackSeconds)
        throw usageError(
          `dsp explore changes its databases, and the server behind ${guarded.node} was running before dsp started it`,
          `let the command of roles.${role} start a new server instead of forwarding to one`,
        );
      refuseForeignFiles(guarded, role, origin, state.dataFolderHint);
    },
  };
}

/**
 * Throws if the server keeps data outside the run. `foreignPath` returns such a path among those
 * given, and is absent if the node's paths need no check.
 */
function refuseForeignFiles(
  { node, foreignPath }: GuardedNode,
  role: string,
  { paths }: Origin,
  dataFolderHint: string,
): void {
  const path = foreignPath?.(paths);
  if (path === undefined) return;
  throw usageError(
    `dsp explore changes its databases, and ${node} keeps data in ${path}, which is not part of this run`,
    `in roles.${role}, ${dataFolderHint} that dsp passes to the command. To start from your data, copy it there, or set privateFiles: true if it is in the role's working folder`,
  );
}

const originUnreadable = (node: NodeId, cause: unknown): Unexplorable =>
  new Unexplorable(
    'not-restored',
    `cannot track and restore the data of ${node}: ${messageOf(cause)}; give its role an adminUrl with a superuser's name and password`,
  );
