/**
 * The sandbox of a project's own commands: a closed network, a private view of the files, and
 * processes of its own. They are written for a developer's machine, so there is no fallback.
 */
import { mkdirSync } from 'node:fs';
import { isIP } from 'node:net';
import { environmentError } from '../../core/errors.ts';
import type { Confinement } from '../../core/host/confinement.ts';
import type { ProgramKind } from '../../core/host/program-kinds.ts';
import type { BlockedTarget } from '../../core/model/blocked-calls.ts';
import type { OutsideAddress } from '../../core/model/outside.ts';
import type { Address } from '../../core/seams/system.ts';
import type { LimitWatch } from '../files/view-limit.ts';
import { asCallingUser, openViews } from '../files/views.ts';
import { placeholderAddress } from '../network/egress/names.ts';
import { type EgressPolicy, egressPolicy } from '../network/egress/policy.ts';
import { noNetworks, requirements } from '../network/namespaces/available.ts';
import { holdNamespaces, holdProcesses, inMountsOf } from '../supervisor/namespace-holder.ts';
import { superviseRun, type Supervisor } from '../supervisor/supervisor.ts';
import { hidingServerSockets } from '../user-databases/host-sockets.ts';
import { noTestMounts } from './available.ts';
import { withOwnNames } from './mounts.ts';
import { boundary, openClosedNetwork } from './network.ts';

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
  /** For commands that see each other's processes, and no others. */
  readonly confinement: Confinement;
  /** For a program that is the first process of its own pid namespace, which ends with it. */
  readonly withOwnProcesses: Confinement;
  readonly files: Pick<LimitWatch, 'full' | 'check'>;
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
  const { workingFolder } = spec;
  const owner = 'the commands';
  const wanted = { owner, names: [owner], workingFolders: [workingFolder], real: [] };
  const views = starting.use(
    required(await openViews({ ...wanted, outer: network.prefix }, supervisor)),
  );
  const names = withOwnNames(network.names, supervisor.temporaryFolder, hidingServerSockets());
  const toView = [...network.prefix, ...views.namespace(workingFolder), ...views.enter(owner)];
  const mounts = required(await holdNamespaces([...toView, ...names], supervisor, 'mounts'));
  const inView = inMountsOf(mounts.pid, workingFolder);
  const processes = required(await holdProcesses([...network.prefix, ...inView], supervisor));
  const confined = (kind: ProgramKind, prefix: readonly string[]): Confinement => ({
    kind,
    network: network.prefix,
    mounts: [...prefix, ...asCallingUser()],
    variables: 'unchecked',
  });
  const asFirstProcess = ['unshare', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const started = starting.move();
  return {
    confinement: confined('loadCommand', inMountsOf(processes.pid, workingFolder, 'pid')),
    withOwnProcesses: confined('startScript', [...inView, ...asFirstProcess]),
    files: views,
    supervisor,
    root: `/proc/${mounts.pid}/root`,
    blocked: () => network.blocked(),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}

/** A string says why this host lacks that part of the sandbox. */
function required<Part extends object>(part: Part | string): Part {
  if (typeof part !== 'string') return part;
  throw environmentError(
    `cannot give the command private files and processes: ${part.trim().split('\n')[0]}`,
    'that needs pid namespaces and overlay mounts, which ordinary users have since Linux 5.11; or use dsp container',
  );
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
