/**
 * Tunes V8 for a job of less than a second. By default it optimises hundreds of functions that a
 * check of short histories hardly uses again, which takes a third of the process's CPU time.
 */

/**
 * Only thresholds are changed, which V8 reads anew for each decision. The usual values are those of
 * `node --print-flag-values`.
 */
const settings = [
  { flag: 'invocation-count-for-maglev', usual: 400, short: 10_000 },
  { flag: 'invocation-count-for-maglev-osr', usual: 100, short: 4000 },
  { flag: 'invocation-count-for-turbofan', usual: 16_000, short: 200_000 },
  { flag: 'invocation-count-for-osr', usual: 800, short: 80_000 },
  // Reusing a small young generation is cheaper than the page faults of a growing one.
  { flag: 'semi-space-growth-factor', usual: 2, short: 1 },
] as const;

/** The V8 of Node 26. Others may have different flags and defaults, and are left alone. */
const knownVersion = '14.6.';
/** A process that has used this much CPU time is not short, and profits from the defaults. */
const shortMicrosecondsMax = 1_000_000;

let current: 'usual' | 'short' = 'usual';

/**
 * Call it before each part of the job: it restores the defaults once the job turns out to be long.
 * Load modules first, because V8 rejects their compile cache while a flag differs.
 */
export function tuneForShortJob(): void {
  if (!process.versions.v8.startsWith(knownVersion)) return;
  setFlags(process.cpuUsage().user < shortMicrosecondsMax ? 'short' : 'usual');
}

export const endShortJob = (): void => setFlags('usual');

function setFlags(choice: typeof current): void {
  if (choice === current) return;
  current = choice;
  const flags = settings.map((setting) => `--${setting.flag}=${setting[choice]}`);
  // Loaded here, because the check of a single file does not need it.
  process.getBuiltinModule('node:v8').setFlagsFromString(flags.join(' '));
}
