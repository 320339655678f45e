/** The commands of one cluster: their sandbox, their load, and what is measured while they run. */
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { usageError } from '../../core/errors.ts';
import type { BlockedTarget } from '../../core/model/blocked-calls.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { formatOutside } from '../../core/model/outside.ts';
import { addressAt, roleAt } from '../../core/model/roles.ts';
import { clientNodes, faultNodes } from '../../core/model/topology.ts';
import type { NodeAddress } from '../../core/seams/system.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { openClosedSandbox } from '../../runtimes/test-sandbox/closed-sandbox.ts';
import { runFiles } from '../../store/run-folder.ts';
import type { StepControls } from '../controls.ts';
import { ActiveFaults } from './active-faults.ts';
import { lateReplyMs } from './connection.ts';
import { CommandLoad } from './load.ts';
import type { Round } from './progress.ts';
import { QuietPeriods } from './quiet-periods.ts';
import { CommandRequests, WriteTally } from './requests.ts';
import { type CommandResult, CommandRunner, type CommandTarget } from './runner.ts';
import { type CommandSettings, commandSettingsOf } from './settings.ts';
import type { TestCommand } from './template.ts';

/** What exists before the sweep's controls do. */
export interface CommandHost extends AsyncDisposable {
  readonly settings: CommandSettings;
  readonly requests: CommandRequests;
  readonly runner: CommandRunner;
  readonly faults: ActiveFaults;
  readonly quiet: QuietPeriods;
  blocked(): Promise<readonly BlockedTarget[]>;
}

export async function openCommandHost(run: ActiveRun): Promise<CommandHost> {
  const { plan, resolved, cluster, runFolder } = run;
  const settings = commandSettingsOf(plan, resolved);
  await using starting = new AsyncDisposableStack();
  const faults = new ActiveFaults(cluster.topology.nodes.length);
  run.listeners.add((entry) => faults.note(entry));
  const requests = starting.use(new CommandRequests(faults));
  const sandbox = starting.use(
    await openClosedSandbox({
      folder: join(runFolder, runFiles.commands),
      workingFolder: process.cwd(),
      routes: await requests.follow(cluster.clientRoutes!()),
      outside: resolved.system.outside ?? [],
      warn: (line) => run.warn?.(line),
    }),
  );
  sandbox.files.full.addEventListener('abort', () => run.fail(sandbox.files.full.reason));
  const quiet = starting.use(new QuietPeriods(sandbox.supervisor.temporaryFolder));
  const started = starting.move();
  return {
    settings,
    requests,
    runner: new CommandRunner(sandbox, settings, runFolder),
    faults,
    quiet,
    blocked: () => sandbox.blocked(),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}

export class CommandSession {
  readonly run: ActiveRun;
  readonly controls: StepControls;
  readonly host: CommandHost;
  readonly load: CommandLoad;
  /** Those that serve clients. Each command is directed at them in turn. */
  readonly nodes: readonly NodeId[];
  /** The names of the commands that have run during a fault. */
  readonly underFaults = new Set<string>();
  readonly #starts = new Map<TestCommand, number>();

  constructor(run: ActiveRun, controls: StepControls, host: CommandHost) {
    this.run = run;
    this.controls = controls;
    this.host = host;
    const { name, withoutClients = [] } = run.resolved.system;
    this.nodes = clientNodes(run.cluster.topology).filter((each) => !withoutClients.includes(each));
    if (this.nodes.length === 0) throw usageError(`no node of ${name} serves clients`);
    // A wrong `commandEnvironment` throws now, and not as the failure of an operation.
    for (const node of this.nodes) this.#targetAt(node);
    this.load = new CommandLoad(controls, host.settings, (command, stop) =>
      this.#run(command, stop),
    );
    run.clients.open = async (_process, thread) => this.load.clientOf(thread);
  }

  /** Measures what the nodes accept and store during `work`. */
  async measure(work: () => Promise<readonly CommandResult[]>): Promise<Round> {
    const writes = (this.host.requests.writes = new WriteTally());
    const seconds = this.controls.stopwatch();
    const before = await this.#diskWrites();
    const [results, replies] = await this.host.requests.during(work);
    const diskWrites = (await this.#diskWrites()) - before;
    this.host.requests.writes = new WriteTally();
    return { results, writes, replies, diskWrites, seconds: seconds() };
  }

  async #run(command: TestCommand, stop: AbortSignal): Promise<CommandResult> {
    const { runner, requests, faults } = this.host;
    const { count, isActive } = faults;
    const [result, replies] = await requests.during(async () => {
      const ended = await runner.run(command, this.#nextTarget(command), stop);
      // The end of a connection reaches dsp after that of its process.
      if (ended.failure !== undefined) await wait(2 * lateReplyMs);
      return ended;
    });
    if (isActive || faults.count > count) this.underFaults.add(command.name);
    return Object.assign(result, { replies });
  }

  async #diskWrites(): Promise<number> {
    const { disks, topology, unavailable } = this.run.cluster;
    if (!disks?.writeCounts || unavailable?.['disks.lose-power'] !== undefined) return 0;
    const counts = await Promise.all(faultNodes(topology).map(disks.writeCounts));
    return counts.reduce((sum, { all }) => sum + all, 0);
  }

  #nextTarget(command: TestCommand): CommandTarget {
    const starts = this.#starts.get(command) ?? 0;
    this.#starts.set(command, starts + 1);
    return this.#targetAt(this.nodes[starts % this.nodes.length]!);
  }

  #targetAt(node: NodeId): CommandTarget {
    const { plan, resolved, cluster } = this.run;
    const { system } = resolved;
    const addressOf = (each: NodeId): NodeAddress =>
      addressAt(each, roleAt({ system, topology: cluster.topology }, each).ports);
    const nodes = Object.fromEntries(this.nodes.map((each) => [each, addressOf(each)]));
    const address = addressOf(node);
    const variables = {
      DSP_HOST: address.host,
      DSP_PORT: String(address.port),
      DSP_ADDRESSES: Object.values(nodes).map(formatOutside).join(),
      ANTITHESIS_STOP_FAULTS: this.host.quiet.program,
      ...system.commandEnvironment?.(address, { nodes, options: plan.options }),
    };
    return { node, variables };
  }
}
