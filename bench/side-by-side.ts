/** Compares the CPU seconds of whole processes, with all their threads and children. */
import { spawnSync } from 'node:child_process';

export interface Contender {
  readonly name: string;
  readonly command: readonly string[];
  /** Condenses its stdout to a verdict, so that a wrong or failed run shows in the table. */
  readonly verdictOf: (stdout: string) => string;
}

/**
 * Prints the median of each contender, and its ratio to that of the first. They take turns, so
 * that a change in the machine's speed affects all alike. One more round warms the caches.
 */
export function compare(
  title: string,
  contenders: readonly Contender[],
  rounds: number,
  cwd: string,
): void {
  const round = () => contenders.map(({ command }) => measureProcess(command, cwd));
  const [warmUp, ...results] = Array.from({ length: rounds + 1 }, round);
  const medians = contenders.map((_, i) => median(results.map((each) => each[i]!.seconds)));
  console.log(title);
  for (const [i, { name, verdictOf }] of contenders.entries()) {
    const ratio = medians[0]! / medians[i]!;
    const comparison =
      ratio >= 1 ? `${ratio.toFixed(2)} times as fast` : `${(1 / ratio).toFixed(2)} times as long`;
    const columns = [
      name.padEnd(32),
      verdictOf(warmUp![i]!.stdout).padEnd(12),
      `${medians[i]!.toFixed(3)} s`,
      i === 0 ? '' : comparison,
    ];
    console.log(`  ${columns.join('  ').trimEnd()}`);
  }
}

const median = (all: readonly number[]): number => all.toSorted((a, b) => a - b)[all.length >> 1]!;

export function measureProcess(
  command: readonly string[],
  cwd: string,
): { stdout: string; seconds: number } {
  // Extra certificates would slow down a bare Node, and so flatter dsp.
  const { NODE_EXTRA_CA_CERTS: _, NODE_OPTIONS: __, ...env } = process.env;
  const { stdout, stderr } = spawnSync('bash', ['-c', '"$@"; times >&2', 'bash', ...command], {
    encoding: 'utf8',
    cwd,
    env,
  });
  // The last line of `times` has the user and system time of all descendants.
  const seconds = [...stderr.matchAll(/(\d+)m([\d.]+)s/g)]
    .slice(-2)
    .reduce((sum, [, minutes, rest]) => sum + Number(minutes) * 60 + Number(rest), 0);
  return { stdout, seconds };
}
