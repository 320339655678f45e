/**
 * Tells a job that waits for its lease from one that is lost. A queue gives an interrupted job to
 * another worker only when its lease has run out: after a minute in BullMQ, 15 minutes in pg-boss,
 * and four hours in Graphile Worker. So the sweep goes on, and at its end all wall clocks jump
 * ahead. An earlier jump would end logins and caches, which later steps need.
 */
import { hasFixedBound } from '../../core/model/plan.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { JobQueues, QueueRemedy } from '../../run/inspections/job-queues.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { isDatabase } from '../../wire/database-addresses.ts';
import { isKeyValue } from '../../wire/protocols/registry.ts';
import type { Swept } from '../../run/plan/resolved-plan.ts';
import type { UsedLink } from '../../sweep/planner/system.ts';
import type { EffectWatcher } from './effects/watcher.ts';

/** Beyond the longest lease of a common queue, which is the 12 hours of Amazon SQS. */
const jumpHours = 13;

/** Controlling the clocks costs time in every step, so by default it needs a role like a worker. */
export function mayAdvanceClocks({ system, runtime, sweep }: Swept): boolean {
  const hasWorker = system.plannedRoles?.some(
    ({ name, job, servesClients, listens, faults }) =>
      faults && !job && !servesClients && !listens && !isDatabase(system.roles[name]!),
  );
  return !runtime.isVirtual && (sweep!.advancesClocks ?? hasWorker === true);
}

/** The census finds a job in any table, but a value in Redis may be encoded. */
export const hasOpaqueQueue = (links: readonly UsedLink[]): boolean =>
  links.some(({ protocol, takesJobs }) => isKeyValue(protocol) && takesJobs === true);

export class QueuedJobs implements JobQueues {
  readonly #run: ActiveRun;
  readonly #effects: EffectWatcher;
  readonly #links: readonly UsedLink[];

  constructor(run: ActiveRun, effects: EffectWatcher, links: readonly UsedLink[]) {
    this.#run = run;
    this.#effects = effects;
    this.#links = links;
  }

  async diagnose(missing: readonly number[]): Promise<'queued' | 'stalled' | undefined> {
    const { hasJobs, isMoving } = await this.#effects.findWaitingJobs(missing);
    if (hasJobs && isMoving) return 'queued';
    const hasQueue = hasJobs || hasOpaqueQueue(this.#links);
    return hasQueue && !hasFixedBound(this.#run.plan) ? 'stalled' : undefined;
  }

  remedies(): readonly QueueRemedy[] {
    const { cluster } = this.#run;
    const { clocks, topology, nodes } = cluster;
    const controlsAll = topology.roles.every(({ external }) => !external);
    if (!clocks || !controlsAll || cluster.unavailable?.['clocks.offset'] !== undefined) return [];
    const advance: QueueRemedy = {
      description: `advanced all clocks by ${jumpHours} hours`,
      async apply() {
        for (const node of nodes.ids) await clocks.offset(node, jumpHours * 3_600_000);
      },
    };
    // Some workers look for old leases only when they start, and then on a monotonic timer.
    const workers = this.#workers();
    const restart: QueueRemedy = {
      description: `restarted ${workers.join(', ')}`,
      async apply() {
        for (const node of workers) {
          await nodes.kill(node);
          await nodes.restart(node);
        }
      },
    };
    return workers.length > 0 ? [advance, restart] : [advance];
  }

  async afterRemedies(applied: readonly QueueRemedy[], haveRun: boolean): Promise<void> {
    const done = applied.map(({ description }) => description).join(' and ');
    const message = `interrupted jobs stayed queued, and ${haveRun ? 'ran only' : 'did not run even'} after dsp had ${done}`;
    this.#run.actions!.note('workload-warning', {
      type: 'late-jobs',
      title: 'queued jobs',
      message,
    });
    await this.#effects.findWaitingJobs([]);
  }

  #workers(): NodeId[] {
    const takers = new Set(
      this.#links.filter(({ takesJobs }) => takesJobs).map(({ from }) => from),
    );
    return this.#run.cluster.topology.roles
      .filter(({ name, faults }) => faults && takers.has(name))
      .flatMap(({ nodes }) => nodes);
  }
}
