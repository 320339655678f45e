/**
 * The sandbox of a project's own commands: a closed network, and a private view of the files. They
 * are written for a developer's machine, so there is no fallback without either.
 */
import { mkdirSync } from 'node:fs';
import { isIP } from 'node:net';
import { environmentError } from '../../core/errors.ts';
import type { Confinement } from '../../core/host/confinement.ts';
import type { BlockedTarget } from '../../core/model/blocked-calls.ts';
import type { OutsideAddress } from '../../core/model/outside.ts';
import type { Address } from '../../core/seams/system.ts';
import { placeholderAddress } from '../network/egress/names.ts';
import { type EgressPolicy, egressPolicy } from '../network/egress/policy.ts';
import { noNetworks, requirements } from '../network/namespaces/available.ts';
import { superviseRun, type Supervisor } from '../supervisor/supervisor.ts';
import { hidingServerSockets } from '../user-databases/host-sockets.ts';
import { asCallingUser, noTestMounts } from './available.ts';
import { withOwnNames } from './mounts.ts';
import { boundary, openClosedNetwork } from './network.ts';
import { openPrivateView } from './private-view.ts';

/** Connections to `host` and `port` lead to `target`, an address of this host. */
export interface SandboxRoute extends Address {
  readonly target: Address;
}

export interface ClosedSandboxSpec {
  /** For the record by which `dsp clean` finds what is left. */
  readonly folder: string;
  readonly workingFolder: string;
  readonly routes: readonly SandboxRoute[];
  readonly outside: readonly OutsideAddress[];
  readonly warn: (line: string) => void;
}

export interface ClosedSandbox extends AsyncDisposable {
  readonly confinement: Confinement;
  /** The same for a program that sees only its descendants, so that `killall` hits no other. */
  readonly withOwnProcesses: Confinement;
  /** Its temporary folder is the only one that dsp and the commands share. */
  readonly supervisor: Supervisor;
  /** Where dsp can read the files as the commands see them. */
  readonly root: string;
  blocked(): Promise<readonly BlockedTarget[]>;
}

/** Throws an environment error if this host cannot have such a sandbox. */
export function requireClosedSandbox(): void {
  const why = noNetworks() ?? noTestMounts();
  if (why !== undefined)
    throw environmentError(
      `dsp runs a project's commands only in a sandbox, which this host lacks: ${why}`,
      `that needs ${requirements}; or use dsp container`,
    );
}

/** Disposal ends all that runs in it. */
export async function openClosedSandbox(spec: ClosedSandboxSpec): Promise<ClosedSandbox> {
  requireClosedSandbox();
  await using starting = new AsyncDisposableStack();
  const supervisor = starting.use(superviseRun(spec.folder));
  mkdirSync(supervisor.temporaryFolder);
  const network = starting.use(
    await openClosedNetwork(supervisor, spec.warn, async () => policyOf(spec)),
  );
  const inner = withOwnNames(network.names, supervisor.temporaryFolder, hidingServerSockets());
  const view = await openPrivateView(
    { workingFolder: spec.workingFolder, outer: network.prefix, inner },
    supervisor,
  );
  const confined = (...prefix: string[]): Confinement => ({
    network: network.prefix,
    mounts: [...view.prefix, ...prefix, ...asCallingUser()],
    variables: 'unchecked',
  });
  const started = starting.move();
  return {
    confinement: confined(),
    withOwnProcesses: confined('unshare', '--pid', '--fork', '--kill-child', '--mount-proc'),
    supervisor,
    root: view.root,
    blocked: () => network.blocked(),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}

function policyOf({ routes, outside }: ClosedSandboxSpec): EgressPolicy {
  const policy = egressPolicy(outside, boundary, []);
  const isName = (host: string): boolean => host !== 'localhost' && isIP(host) === 0;
  const names = [...new Set([...policy.names, ...routes.map(({ host }) => host).filter(isName)])];
  const addressesOf = (host: string): string[] => {
    if (host === 'localhost') return ['127.0.0.1', '::1'];
    return [isName(host) ? placeholderAddress(names.indexOf(host)) : host];
  };
  const own = routes.flatMap(({ host, port, target }) =>
    addressesOf(host).map((address) => ({ address, port, target, isInRun: true })),
  );
  return { ...policy, names, routes: [...own, ...policy.routes] };
}
