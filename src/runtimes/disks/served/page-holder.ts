/**
 * A process that maps the first page of a file, and changes it on request. It is written in Perl
 * because Node.js cannot map files, and Debian and Ubuntu always have Perl.
 *
 * The process that serves the file could not map it anyway: if it were killed, it would wait
 * forever for itself to take the page.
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

/** The user's settings for Perl do not apply. */
const environment = (): NodeJS.ProcessEnv => ({ PATH: process.env['PATH'] });

/** Why no page can be held on this host; undefined if one can. */
export function noPageHolder(): string | undefined {
  if (calls === undefined) return `the processor is ${process.arch}`;
  const { status } = spawnSync('perl', ['-e', ''], { env: environment(), timeout: 5000 });
  return status === 0 ? undefined : 'perl is not installed';
}

export function holdPage(path: string): PageHolder {
  if (calls === undefined) return { touch: async () => false, end: async () => {} };
  const started = spawn('perl', ['-e', program, path, ...calls], {
    stdio: ['pipe', 'pipe', 'ignore'],
    env: environment(),
  });
  const waiting: ((isTouched: boolean) => void)[] = [];
  let hasEnded = false;
  // Every failure also closes the process.
  started.on('error', () => {});
  started.stdin.on('error', () => {});
  started.stdout.on('data', ({ length }: Buffer) => {
    for (const answer of waiting.splice(0, length)) answer(true);
  });
  const ended = new Promise<void>((resolve) => {
    started.on('close', () => {
      hasEnded = true;
      for (const answer of waiting.splice(0)) answer(false);
      resolve();
    });
  });
  return {
    touch: () =>
      new Promise((resolve) => {
        if (hasEnded) return resolve(false);
        waiting.push(resolve);
        started.stdin.write('.');
      }),
    end() {
      started.stdin.end();
      return ended;
    },
  };
}
