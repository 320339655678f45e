/** Rejects an exploration that could not work, or would change data that dsp did not create. */
import { isDeepStrictEqual } from 'node:util';
import { usageError } from '../../../core/errors.ts';
import { databaseAddresses, isDatabasePort, productIn } from '../../../wire/database-addresses.ts';
import { formatOutside } from '../../../core/model/outside.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { hasExternalRoles } from '../../../core/model/roles.ts';
import { topologyOf } from '../../../core/model/topology.ts';
import {
  type RestorableProtocol,
  restorableProtocolOfUrl,
  restorableProtocols,
} from '../../../wire/protocols/registry.ts';
import type { Role } from '../../../core/seams/role.ts';
import type { System } from '../../../core/seams/system.ts';
import { nearestHint } from '../../../core/text/nearest.ts';
import type { ResolvedPlan } from '../../../run/plan/resolved-plan.ts';
import { readsLinks } from '../../../run/plan/wire-options.ts';
import { isQuotaSubject } from '../../../core/model/explore.ts';
import {
  actionOfRequestId,
  hasSubjectSuffix,
  subjectParts,
} from '../../../core/model/subject-name.ts';

/** A made-up address to pass to a role's `url` function, to see what kind of URL it builds. */
const sampleAddress = { host: 'node.invalid', port: 1 };
const storePorts = new Set(restorableProtocols.map(({ state }) => state.defaultPort));
const urlHint = 'url: ({ host, port }) => `postgres://USER:PASSWORD@${host}:${port}/DATABASE`';

/** Whether dsp can restore the role's data. */
export const isStore = (role: Role): boolean => storeProtocolOf(role) !== undefined;

export const storeProtocolOf = (role: Role): RestorableProtocol | undefined =>
  restorableProtocolOfUrl(role.url?.(sampleAddress) ?? '');

export function validateExploration(plan: Plan, resolved: ResolvedPlan): void {
  const { system, workload, runtime } = resolved;
  if (runtime.isVirtual)
    throw usageError(
      'dsp explore schedules real processes, so it cannot use --runtime sim',
      '--runtime process or --runtime docker',
    );
  if (workload.actions === undefined)
    throw usageError(
      `dsp explore needs a workload of actions, and ${workload.name} is not one`,
      'dsp explore -- npm run test:api uses your API tests instead; docs/guides/actions.md shows how to write actions',
    );
  if (readsLinks(plan, resolved) === false)
    throw usageError(
      'dsp explore must read the statements on the links, which wire.read=false forbids',
      '--option wire.read=true',
    );
  if (hasExternalRoles(system))
    throw usageError(
      `dsp explore undoes writes and restarts nodes, and ${system.name} has nodes that dsp did not start`,
      'give each role a command or an image instead of addresses',
    );
  validateStores(plan, system);
  // Only the replay of recorded traffic shows which endpoints it has.
  if (plan.explore?.traffic !== undefined) return;
  for (const id of plan.explore?.only ?? []) validateSubject(id, workload.actions);
}

/** Requires that dsp can restore each database that the service uses, and fail its statements. */
function validateStores(plan: Plan, system: System): void {
  // `outside` lists the addresses beyond the cluster that the service may connect to.
  const foreign = system.outside?.find((address) =>
    'path' in address
      ? productIn(address.path.replace('mysqld', 'mysql')) !== undefined
      : isDatabasePort(address.port),
  );
  if (foreign !== undefined)
    throw usageError(
      `dsp explore cannot undo writes to ${formatOutside(foreign)}, a database that dsp did not start`,
      'replace this entry of outside with a role',
    );
  const services = topologyOf(plan).roles.filter(({ job }) => !job);
  const stores = services.filter(({ name }) => isStore(system.roles[name]!));
  for (const { name } of services) {
    const role = system.roles[name]!;
    // A role on a database's port that depends on a store is taken for a connection pooler.
    const isPooler = stores.some((store) => role.dependsOn?.includes(store.name));
    const looksLikeStore = storePorts.has(role.ports?.client ?? 0) && !isPooler;
    const lacksUsableUrl = isStore(role) ? !hasOwnUrl(role) : looksLikeStore;
    if (lacksUsableUrl)
      throw usageError(
        `dsp explore cannot restore the database ${name}: it has no url with the host and port that dsp gives it`,
        `in its role, for example ${urlHint}${role.adminUrl ? ', and likewise adminUrl' : ''}`,
      );
  }
  const storeWithoutFaults = stores.find(({ faults, linkFaults }) => !faults && !linkFaults);
  if (storeWithoutFaults !== undefined)
    throw usageError(
      `dsp explore holds and fails the statements sent to ${storeWithoutFaults.name}, which has faults: false`,
      "faults: 'links' allows that, and still leaves its nodes alone",
    );
  // Without any database, the calls to another role can still be explored.
  const hasCalls = services.some(
    ({ listens, servesClients, faults, linkFaults }) =>
      listens && !servesClients && (faults || linkFaults),
  );
  const hasOtherDatabase = services.some(({ name }) =>
    isDatabasePort(system.roles[name]!.ports?.client ?? 0),
  );
  if (stores.length === 0 && (hasOtherDatabase || !hasCalls))
    throw usageError(
      `dsp explore needs a PostgreSQL, MySQL, MariaDB or Redis that dsp starts, and ${system.name} has none`,
      `add a role such as postgres(), or give its database's role ${urlHint}`,
    );
}

/**
 * Whether the role's URLs use exactly the host and port that dsp passes in. A fixed address could
 * be that of the developer's own database.
 */
function hasOwnUrl(role: Role): boolean {
  return [role.url!(sampleAddress), role.adminUrl?.(sampleAddress)].every((url) => {
    if (url === undefined) return true;
    const addresses = databaseAddresses('url', url).map(({ address }) => address);
    return isDeepStrictEqual(addresses, [sampleAddress]);
  });
}

/**
 * Requires that a pattern of `--only` names known actions. It looks like `buy`, `checkout.3` (the
 * action's third request), `buy+restock` or `buy+duplicate`. It cannot be split reliably if an
 * action's name has a `+`, and then passes.
 */
function validateSubject(id: string, actions: readonly string[]): void {
  const isKnown = (part: string): boolean =>
    actions.includes(part) || actions.includes(actionOfRequestId(part));
  const hasSuffix = hasSubjectSuffix(id, 'duplicate') || isQuotaSubject(id);
  const unknown = subjectParts(id)
    .slice(0, hasSuffix ? -1 : undefined)
    .find((part) => !isKnown(part));
  if (unknown !== undefined && !actions.some((name) => name.includes('+')))
    throw usageError(`--only: "${unknown}" is not an action`, nearestHint(unknown, actions));
}
