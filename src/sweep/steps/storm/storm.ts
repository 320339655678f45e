/**
 * The script of the storm: rounds of overlapping faults and repeated crashes, with only a few
 * writes between them. Some bugs need a sequence that no fixed step has, such as the stream
 * that NATS lost after a handful of kills (nats-io/nats-server#6888).
 */
import { leaderFirst, targets, type TargetedFault } from '../../../../nemeses/targets.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import type { Entry } from '../../../core/history/entry.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { type Random, seededRandom } from '../../../core/random.ts';
import { problemIn } from '../../../run/sweeps/violations.ts';
import type { StepControls } from '../../controls.ts';
import { stormEvidence } from './evidence.ts';
import {
  type BackgroundFault,
  drawStormRounds,
  type StormCrash,
  type StormRound,
} from './rounds.ts';
import type { StormFault, StormRole } from './storm-fault.ts';

/** On slow nodes one round may take all the time, and its faults may miss. */
const roundsMin = 2;
const usualRounds = { first: roundsMin, reduced: 5, all: 5 };
const writesBetweenRounds = 5;

export async function runStorm(controls: StepControls, storm: StormFault): Promise<void> {
  const { seed, listeners, stormSeconds, clockJumpMs, depth } = controls.environment;
  const random = seededRandom(seed).fork('sweep/storm');
  const rounds = drawStormRounds(storm, random.fork('rounds'), clockJumpMs);
  const runner = new RoundRunner(controls, random.fork('nodes'));
  const marks: Entry[] = [];
  const collect = (entry: Entry): void => {
    if (typeof entry.process !== 'number') marks.push(entry);
  };
  listeners.add(collect);
  const seconds = controls.stopwatch();
  const goesOn = (count: number): boolean =>
    stormSeconds === undefined
      ? count < usualRounds[depth] / controls.timings.slowness
      : seconds() < stormSeconds;
  let hasBackground = false;
  for (let count = 0; count < roundsMin || goesOn(count); count++) {
    // Faults that hit a system which is still down test nothing, and might repair it.
    if (
      !(await controls.load.waitForWrites(
        writesBetweenRounds,
        controls.timings.restartSecondsMax(),
      ))
    )
      break;
    const round = rounds.next().value;
    const marksBefore = marks.length;
    hasBackground ||= round.background.length > 0;
    await runner.run(round);
    // Further restarts would only bury the error of a node that has exited by itself.
    if (marks.slice(marksBefore).some((mark) => problemIn(mark) === 'crash')) break;
  }
  listeners.delete(collect);
  const { isReached, text } = stormEvidence(marks, hasBackground);
  if (isReached) controls.observe(text);
  else controls.miss(text);
}

class RoundRunner {
  readonly #controls: StepControls;
  readonly #random: Random;
  /** The nodes of each role in the current round, beginning with those that crash. */
  readonly #orders = new Map<StormRole, readonly NodeId[]>();
  /** The nemeses whose last healing was not confirmed. */
  readonly #unhealed = new Set<string>();

  constructor(controls: StepControls, random: Random) {
    this.#controls = controls;
    this.#random = random;
  }

  async run(round: StormRound): Promise<void> {
    const controls = this.#controls;
    const { crashed, background, action } = round;
    const outageSeconds = controls.timings.outageSeconds(crashed.role);
    for (const at of new Set([crashed, ...background.map((each) => each.at)]))
      this.#orders.set(at, await this.#orderOf(at, round.beginsWithLeader));
    await Promise.all(background.map((each) => this.#begin(each)));
    await controls.wait(round.leadShare * outageSeconds);

    const firstCrash = Promise.withResolvers<void>();
    const crashes = this.#crashRepeatedly(round, firstCrash.resolve);
    // A restarted node may not get ready without its peers, so healing cannot wait for it.
    const healInTime = async ({ family, holdShare }: BackgroundFault): Promise<void> => {
      await firstCrash.promise;
      await (holdShare === undefined ? crashes : controls.wait(holdShare * outageSeconds));
      await this.#heal(family);
    };
    await Promise.all([crashes, this.#act(action), ...background.map(healInTime)]);
    // A crash may have spoilt the proof of healing, and checkers would take the fault as active.
    for (const family of this.#unhealed) await this.#heal(family);
  }

  async #orderOf(at: StormRole, beginsWithLeader: boolean): Promise<readonly NodeId[]> {
    const shuffled = this.#random.shuffle(at.role.nodes);
    const { leader, order } = await this.#controls.membersOf(at.role);
    if (at.reach === 'all')
      return beginsWithLeader ? leaderFirst({ order: shuffled, leader }) : shuffled;
    // Only a victim that has become the leader is known to have its data back.
    return this.#isVictim(at, leader) ? order : (this.#orders.get(at) ?? order);
  }

  #isVictim(at: StormRole, node: NodeId | undefined): boolean {
    const { pick } = targets[at.reach === 'one' ? 'one' : 'majority'];
    const victims = pick({ order: this.#orders.get(at) ?? [], leader: undefined });
    return node !== undefined && victims.includes(node);
  }

  #aimAt(at: StormRole, hitsVictims: boolean): Omit<TargetedFault, 'target'> {
    const order = this.#orders.get(at)!;
    return {
      ...(this.#controls.environment.hasRoles && { role: at.role.name }),
      order: hitsVictims ? order : order.toReversed(),
    };
  }

  async #begin({ at, family, fields, hitsVictims }: BackgroundFault): Promise<void> {
    await this.#controls.faults.attempt(family, { ...fields, ...this.#aimAt(at, hitsVictims) });
  }

  async #crashRepeatedly(round: StormRound, onCrash: () => void): Promise<void> {
    const { crashed, crashes, hidesPeers } = round;
    const controls = this.#controls;
    controls.load.surge();
    controls.crashWrites.beforeCrash('half');
    for (const crash of crashes) {
      await controls.wait(crash.upSeconds);
      await this.#crash(crashed, crash);
      controls.load.usual();
      onCrash();
      await controls.wait(crash.downSeconds);
      await this.#restart(crash.family, hidesPeers ? crashed.role.nodes : []);
    }
  }

  /**
   * A node may rightly refuse to start without its peers. So the failed start of a `tolerated` node
   * is not a crash, unless it fails again when the round has healed its other faults.
   */
  async #restart(family: string, tolerated: readonly NodeId[]): Promise<void> {
    const releases = tolerated.map((node) => this.#controls.environment.holdExits?.(node));
    const { after = {} } = evidenceOf((await this.#heal(family)).value);
    for (const [index, node] of tolerated.entries()) releases[index]?.(after[node] === 'dead');
  }

  async #crash(at: StormRole, { family, target, again }: StormCrash): Promise<void> {
    const controls = this.#controls;
    if (at.reach !== 'all' && this.#isVictim(at, await controls.environment.leaderOf(at.role)))
      return;
    const aim = { target, ...this.#aimAt(at, true), ...(again && { again }) };
    // Power losses of two nodes in turn could add up to that of a majority.
    const isConfined = family === 'power-loss' && at.confinesPowerLoss === true;
    const order = isConfined && this.#random.fork(at.role.name).shuffle(at.role.nodes);
    await controls.faults.attempt(family, order ? { ...aim, target: 'one', order } : aim);
  }

  async #act(family: string | undefined): Promise<void> {
    if (family === undefined) return;
    await this.#controls.faults.attempt(family, this.#controls.environment.faultOf(family));
    await this.#heal(family);
  }

  async #heal(family: string): Promise<Entry> {
    const completion = await this.#controls.faults.heal(family);
    if (completion.type === 'ok') this.#unhealed.delete(family);
    else this.#unhealed.add(family);
    return completion;
  }
}
