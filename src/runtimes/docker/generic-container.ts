/**
 * Translates dsp's description of a container for testcontainers. Loaded only when a container is
 * created, because it loads testcontainers.
 */
import { resolve } from 'node:path';
import { GenericContainer, StartupCheckStrategy, type StartupStatus } from 'testcontainers';
import type { ContainerSpec } from './container-spec.ts';
import { label } from './labels.ts';

/** A wait strategy that succeeds at once, because dsp runs its own readiness checks. */
class NoWait extends StartupCheckStrategy {
  override checkStartupState(): Promise<StartupStatus> {
    return Promise.resolve('SUCCESS');
  }
}

/**
 * A testcontainers container that is configured from a `ContainerSpec`. Its removal is left to
 * dsp's reaper, the process that cleans up after a run, because testcontainers' reaper needs an
 * extra image, a socket and a privilege.
 */
export class DspContainer extends GenericContainer {
  readonly #created: (id: string) => Promise<void>;

  /** Calls `created` with the container's id before the container starts. */
  constructor(spec: ContainerSpec, created: (id: string) => Promise<void>) {
    super(spec.image);
    this.#created = created;
    this.withAutoCleanup(false)
      .withWaitStrategy(new NoWait())
      .withName(spec.name)
      .withLabels({ ...spec.labels, [label.role]: spec.role })
      .withNetworkMode(spec.network)
      .withEnvironment({ ...spec.environment })
      .withExtraHosts([...(spec.hosts ?? [])])
      .withAddedCapabilities(...(spec.capabilities ?? []));
    // Docker reads an empty list as "use the image's entrypoint", and an empty string as "none".
    if (spec.entrypoint !== undefined)
      this.withEntrypoint(spec.entrypoint.length === 0 ? [''] : [...spec.entrypoint]);
    if (spec.arguments?.length) this.withCommand([...spec.arguments]);
    if (spec.platform !== undefined) this.withPlatform(spec.platform);
    if (spec.workingFolder !== undefined) this.withWorkingDir(spec.workingFolder);
    if (spec.command !== undefined) {
      this.withEntrypoint(spec.command.slice(0, 1)).withCommand(spec.command.slice(1));
    }
    if (spec.hostname !== undefined) this.withHostname(spec.hostname);
    if (spec.temporaryFolder !== undefined) this.withTmpFs({ [spec.temporaryFolder]: 'mode=1777' });
    if (spec.user !== undefined) this.withUser(spec.user);
    if (spec.ipc !== undefined) this.hostConfig.IpcMode = spec.ipc;
    if (spec.sysctls !== undefined) this.hostConfig.Sysctls = spec.sysctls;
    if (spec.noExternalDns === true) {
      Object.assign(this.hostConfig, { Dns: ['127.0.0.1'], DnsSearch: ['.'] });
    }
    // Docker's `Binds` are strings of the form `source:target`, so a source with a colon goes into
    // `Mounts` instead. Unlike a bind, a mount does not create a missing folder on the host.
    const { binds = [], mounts = [] } = Object.groupBy(
      Object.entries(spec.mounts ?? {}),
      ([, outside]) => (outside.includes(':') ? 'mounts' : 'binds'),
    );
    this.hostConfig.Binds = binds.map(([inside, outside]) => `${outside}:${inside}`);
    const mountOf = ([Target, outside]: [string, string], ReadOnly: boolean) =>
      ({ Type: 'bind', Source: resolve(outside), Target, ReadOnly }) as const;
    this.hostConfig.Mounts = [
      ...mounts.map((each) => mountOf(each, false)),
      ...Object.entries(spec.sharedFiles ?? {}).map((each) => mountOf(each, false)),
      ...Object.entries(spec.files ?? {}).map((each) => mountOf(each, true)),
    ];
    this.#publish(spec.ports ?? []);
  }

  /** Replaces testcontainers' method, which publishes at every address of the host. */
  #publish(ports: readonly number[]): void {
    const names = ports.map((port) => `${port}/tcp`);
    this.createOpts.ExposedPorts = Object.fromEntries(names.map((name) => [name, {}]));
    this.hostConfig.PortBindings = Object.fromEntries(
      names.map((name) => [name, [{ HostIp: '127.0.0.1', HostPort: '' }]]),
    );
  }

  protected override containerCreated(id: string): Promise<void> {
    return this.#created(id);
  }
}
