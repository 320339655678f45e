/**
 * Keeps the faults of a script that has given up, for as long as the cluster owes its clients a
 * response. Healing would hide a cluster that elects nobody. This only provokes: the monitor in
 * `checkers/availability/outages.ts` judges the history, by the same rule that ends the wait.
 */
import { isResponse } from '../../../checkers/availability/error-classes.ts';
import { isWrite, outageIn } from '../../../checkers/availability/outages.ts';
import { type OwedService, ServiceDuty } from '../../../checkers/availability/owed-service.ts';
import type { ProgressLimits } from '../../../checkers/availability/progress-limits.ts';
import { type Entry, isClient, isNemesis } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { StepControls } from '../controls.ts';

/** `excused`: the faults demand no service. `unclear`: too few requests reached the nodes. */
type Progress = 'served' | 'excused' | 'stalled' | 'unclear';

/** A wait for the whole recovery bound has its first and its last request somewhat within that. */
const overdueShare = 0.8;
/** A load that has only read for this long is not waiting for a write. */
const readOnlySeconds = 10;

export class ProgressWatch {
  readonly #controls: StepControls;
  readonly #limits: ProgressLimits;
  readonly #nodes: readonly NodeId[];
  /** The entries of nemeses and phases. */
  readonly #marks: Entry[] = [];
  /** The entries since the last response to a write, or to a read if the load has no writes. */
  #silence: Entry[] = [];
  #hasWritten = false;
  #servedCount = 0;

  /** Must be made before the load begins. */
  constructor(controls: StepControls, limits: ProgressLimits) {
    this.#controls = controls;
    this.#limits = limits;
    this.#nodes = controls.environment.roles.flatMap(({ nodes }) => nodes);
    controls.environment.listeners.add((entry) => this.#note(entry));
  }

  /** The load has run unserved under the present faults for as long as a script's usual wait. */
  get isOverdue(): boolean {
    const { driver, environment } = this.#controls;
    const changed = this.#silence.findLastIndex(({ process }) => isNemesis(process));
    const tries = this.#silence.slice(changed + 1).filter(({ process }) => isClient(process));
    if (driver.isHeld || tries.length === 0) return false;
    const seconds = (tries.at(-1)!.timeNs - tries[0]!.timeNs) / nsPerSecond;
    return seconds >= overdueShare * environment.recoveryBoundSeconds;
  }

  /** What the cluster owes under the faults that are active now. */
  get #owed(): OwedService | undefined {
    const owed = this.#duty().at(this.#marks.at(-1)?.timeNs ?? 0);
    const { withoutClients } = this.#controls.environment;
    const isOutOfReach = withoutClients.some((node) => owed?.servers.includes(node));
    return isOutOfReach ? undefined : owed;
  }

  /** Runs the load until the cluster serves it, or has had its time. */
  async outlast(): Promise<Progress> {
    const { driver, environment, load } = this.#controls;
    const { placement, threads } = environment;
    const homes = Array.from({ length: threads }, (_, thread) => placement.nodeOf(thread));
    const { isHeld } = driver;
    const servedBefore = this.#servedCount;
    const isServed = (): boolean => this.#servedCount > servedBefore;
    const seconds = this.#controls.stopwatch();
    const { timeoutSeconds } = this.#limits;
    let round = 0;
    using _trickle = load.trickleSoon();
    try {
      for (let owed = this.#owed; owed !== undefined; owed = this.#owed) {
        driver.isHeld = false;
        const isOver = (): boolean => isServed() || this.#controls.mustStop();
        if (await this.#controls.waitFor(isOver, timeoutSeconds))
          return isServed() ? 'served' : 'excused';
        if (this.#hasOutage()) return 'stalled';
        const sinceNs = (this.#silence.at(-1)?.timeNs ?? 0) - readOnlySeconds * nsPerSecond;
        if (seconds() > readOnlySeconds && this.#onlyReadsSince(sinceNs)) return 'served';
        if (seconds() > 2 * (owed.limitSeconds + timeoutSeconds)) return 'unclear';
        this.#spreadClients(owed.servers as readonly NodeId[], round++);
      }
      return 'excused';
    } finally {
      driver.isHeld = isHeld;
      if (round > 0 && placement.mayMove)
        for (const [thread, node] of homes.entries()) placement.move(thread, node);
    }
  }

  /** Only some threads may write, so each visits every node in turn. */
  #spreadClients(servers: readonly NodeId[], round: number): void {
    const { placement, threads } = this.#controls.environment;
    for (let thread = 0; placement.mayMove && thread < threads; thread++)
      placement.move(thread, servers[(thread + round) % servers.length]!);
  }

  #hasOutage(): boolean {
    const entries = this.#silence;
    const duty = this.#duty();
    const lastRead = entries.findLastIndex((each) => isClient(each.process) && isResponse(each));
    const judge = (part: readonly Entry[], noun: 'operation' | 'write'): boolean =>
      part.length > 0 &&
      outageIn(part, { fromNs: part[0]!.timeNs, toNs: Infinity }, noun, duty, this.#limits) !==
        undefined;
    return judge(entries.slice(lastRead + 1), 'operation') || judge(entries, 'write');
  }

  /** Whether reads were served and no write was tried since then, as when a workload drains. */
  #onlyReadsSince(timeNs: number): boolean {
    const recent = this.#silence.filter((each) => isClient(each.process) && each.timeNs > timeNs);
    return recent.some(isResponse) && !recent.some(isWrite);
  }

  #duty(): ServiceDuty {
    return new ServiceDuty(this.#marks, this.#nodes, this.#limits);
  }

  #note(entry: Entry): void {
    if (!isClient(entry.process)) this.#marks.push(entry);
    const isServed = isClient(entry.process) && isResponse(entry);
    if (isServed && isWrite(entry)) this.#hasWritten = true;
    if (!isServed || (this.#hasWritten && !isWrite(entry))) return void this.#silence.push(entry);
    this.#silence = [];
    this.#servedCount += 1;
  }
}
