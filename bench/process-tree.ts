/** Samples the CPU time and memory of a process and its descendants, so the host may be busy. */
import { readdirSync, readFileSync } from 'node:fs';

const sampleMs = 200;
const ticksPerSecond = 100;
/** Reading the memory of a process walks its page tables. */
const samplesPerMemoryReading = 10;

interface Member {
  readonly children: Member[];
  ownTicks: number;
  /** The kernel's sum for the children that it has waited for, however short their lives. */
  reapedTicks: number;
  /** The number of the latest sample that has seen it. */
  lastSample: number;
  command?: string;
}

export class ProcessTreeMeter implements Disposable {
  /** The largest sum of the processes' proportional set sizes. */
  peakMegabytes = 0;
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

  /** The CPU seconds of the processes whose command line matches, without their children. */
  secondsOf(command: RegExp): number {
    const sum = (member: Member): number =>
      member.children.reduce(
        (ticks, child) => ticks + sum(child),
        command.test(member.command ?? '') ? member.ownTicks : 0,
      );
    return sum(this.#root) / ticksPerSecond;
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
      // A process changes its command with `exec`, and has none once it has exited.
      const command = readProcFile(pid, 'cmdline');
      if (command) member.command = command.replaceAll('\0', ' ');
    }
    if (this.#samples.length % samplesPerMemoryReading === 0) {
      const megabytes = this.#living.keys().reduce((sum, pid) => sum + megabytesOf(pid), 0);
      this.peakMegabytes = Math.max(this.peakMegabytes, megabytes);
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

function readProcFile(pid: number, name: string): string | undefined {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'latin1');
  } catch {
    return undefined;
  }
}

const megabytesOf = (pid: number): number =>
  Number(/^Pss: +(\d+)/m.exec(readProcFile(pid, 'smaps_rollup') ?? '')?.[1] ?? 0) / 1024;

function readStat(pid: number) {
  const text = readProcFile(pid, 'stat');
  if (text === undefined) return undefined;
  // The program's name may contain spaces. proc_pid_stat(5) numbers the field after it as 3.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  const field = (number: number): number => Number(fields[number - 3]);
  return {
    parentPid: field(4),
    ticks: { ownTicks: field(14) + field(15), reapedTicks: field(16) + field(17) },
  };
}
