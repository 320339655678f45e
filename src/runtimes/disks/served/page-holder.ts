/**
 * Starts a process that maps the first page of a file and dirties it on request, for
 * `sync-watch.ts`. It is written in Perl because Node.js cannot map files, and Debian and Ubuntu
 * always have Perl.
 *
 * The process that serves the file must not map it: if it were killed, it would deadlock, waiting
 * for itself to accept the write of the page.
 */
import { spawn, spawnSync } from 'node:child_process';

export interface PageHolder {
  /** Makes the page dirty. False if the process has ended, or could not be started. */
  touch(): Promise<boolean>;
  /** The kernel writes the page when the process ends. */
  end(): Promise<void>;
}

/** The numbers of the system calls `mmap` and `read`. */
const callsByArchitecture: Partial<Record<string, readonly string[]>> = {
  x64: ['9', '0'],
  arm64: ['222', '63'],
};
const calls = callsByArchitecture[process.arch];

/** Reads each byte of its input into the page, which is writable (3) and shared (1). */
const program = `
  my ($path, $mmap, $read) = @ARGV;
  open(my $file, '+<', $path) or exit 1;
  my $page = syscall($mmap, 0, 1, 3, 1, fileno($file), 0);
  syswrite(STDOUT, '.') while $page != -1 && syscall($read, 0, $page, 1) == 1;
`;

/** Passes only PATH, so that the user's Perl settings do not apply. */
const environment = (): NodeJS.ProcessEnv => ({ PATH: process.env['PATH'] });

/** Why no page can be held on this host; undefined if one can. */
export function noPageHolder(): string | undefined {
  if (calls === undefined) return `the processor is ${process.arch}`;
  const { status } = spawnSync('perl', ['-e', ''], { env: environment(), timeout: 5000 });
  return status === 0 ? undefined : 'perl is not installed';
}

export function holdPage(path: string): PageHolder {
  if (calls === undefined) return { touch: async () => false, end: async () => {} };
  const child = spawn('perl', ['-e', program, path, ...calls], {
    stdio: ['pipe', 'pipe', 'ignore'],
    env: environment(),
  });
  // One resolver for each pending `touch`. The process prints one byte for each finished touch.
  const waiting: ((isTouched: boolean) => void)[] = [];
  let hasEnded = false;
  // Errors need no handling, because every failure also emits `close`.
  child.on('error', () => {});
  child.stdin.on('error', () => {});
  child.stdout.on('data', ({ length }: Buffer) => {
    for (const settle of waiting.splice(0, length)) settle(true);
  });
  const ended = new Promise<void>((resolve) => {
    child.on('close', () => {
      hasEnded = true;
      for (const settle of waiting.splice(0)) settle(false);
      resolve();
    });
  });
  return {
    touch: () =>
      new Promise((resolve) => {
        if (hasEnded) return resolve(false);
        waiting.push(resolve);
        child.stdin.write('.');
      }),
    end() {
      child.stdin.end();
      return ended;
    },
  };
}
