/** Samples the CPU time of a process and all its descendants, so that the host may be busy. */
import { readdirSync, readFileSync } from 'node:fs';

const sampleMs = 200;
const ticksPerSecond = 100;

interface Member {
  readonly children: Member[];
  ownTicks: number;
  /** The kernel's sum for the children that it has waited for, however short their lives. */
  reapedTicks: number;
  /** The number of the latest sample that has seen it. */
  lastSample: number;
}

export class ProcessTreeMeter implements Disposable {
  readonly #root: Member = { children: [], ownTicks: 0, reapedTicks: 0, lastSample: 0 };
  readonly #living = new Map<number, Member>();
  readonly #samples: { atMs: number; cpuSeconds: number }[] = [];
  readonly #timer = setInterval(() => this.#sample(), sampleMs);
  #knownPids = new Set<number>();

  constructor(pid: number) {
    this.#living.set(pid, this.#root);
  }

  /** The CPU seconds until this time, which is counted like `Date.now()`. */
  secondsAt(atMs: number): number {
    return this.#samples.findLast((sample) => sample.atMs <= atMs)?.cpuSeconds ?? 0;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #sample(): void {
    const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
    for (const pid of pids.filter((each) => !this.#knownPids.has(each))) this.#adopt(pid);
    this.#knownPids = new Set(pids);
    for (const [pid, member] of this.#living) {
      const stat = readStat(pid);
      if (stat === undefined) this.#living.delete(pid);
      else Object.assign(member, stat.ticks, { lastSample: this.#samples.length });
    }
    this.#samples.push({ atMs: Date.now(), cpuSeconds: ticksOf(this.#root) / ticksPerSecond });
  }

  /** Returns the member for a process, unless it is outside the tree. */
  #adopt(pid: number): Member | undefined {
    if (this.#living.has(pid) || this.#knownPids.has(pid)) return this.#living.get(pid);
    const parentPid = readStat(pid)?.parentPid;
    const parent = parentPid ? this.#adopt(parentPid) : undefined;
    if (parent === undefined) return undefined;
    const member: Member = { children: [], ownTicks: 0, reapedTicks: 0, lastSample: 0 };
    parent.children.push(member);
    this.#living.set(pid, member);
    return member;
  }
}

/**
 * The kernel's sum lacks the children that die with their parent, and the samples lack the short
 * ones. So the larger figure counts for those that ended first.
 */
function ticksOf({ children, ownTicks, reapedTicks, lastSample }: Member): number {
  let endedTicks = 0;
  let outlivingTicks = 0;
  for (const child of children)
    if (child.lastSample < lastSample) endedTicks += ticksOf(child);
    else outlivingTicks += ticksOf(child);
  return ownTicks + Math.max(reapedTicks, endedTicks) + outlivingTicks;
}

function readStat(pid: number) {
  let text: string;
  try {
    text = readFileSync(`/proc/${pid}/stat`, 'latin1');
  } catch {
    return undefined;
  }
  // The program's name may contain spaces. proc_pid_stat(5) numbers the field after it as 3.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  const field = (number: number): number => Number(fields[number - 3]);
  return {
    parentPid: field(4),
    ticks: { ownTicks: field(14) + field(15), reapedTicks: field(16) + field(17) },
  };
}
