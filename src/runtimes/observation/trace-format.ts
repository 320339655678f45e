/** The options with which strace is run, and a parser for the lines that it then writes. */

/** `?` marks a call that some architectures lack. */
const calls = [
  'execve,execveat,clone,?clone3,?fork,?vfork,chdir,fchdir',
  '?open,openat,?openat2,?creat,?mkdir,mkdirat,?rename,?renameat,renameat2,?unlink,unlinkat',
  '?link,linkat,fsync,fdatasync,bind,connect,read,write,writev',
].join();

/** Linux passes no longer argument to a program. */
const stringLengthMax = 2 ** 17;

/**
 * `-xx` writes every string in hexadecimal, so no name can be mistaken for syntax. `-y` adds the
 * path to a file descriptor. Of reads and writes, only the data of the standard streams is shown.
 * strace reports no death by a signal that is left out, so those are signals that end no process.
 */
export const traceOptions = (file: string): string[] => [
  ...`-f --seccomp-bpf -xx -y -s ${stringLengthMax} -o`.split(' '),
  file,
  ...['abbrev=!execve,execveat', 'signal=!SIGCHLD,SIGURG,SIGWINCH,SIGCONT']
    .concat('raw=read,write,writev', 'read=0', 'write=1,2', `trace=${calls}`)
    .flatMap((option) => ['-e', option]),
];

export interface TracedCall {
  readonly kind: 'call';
  readonly thread: number;
  readonly name: string;
  /** As strace prints them. */
  readonly args: string;
  /** Negative for an error. */
  readonly result: number;
  /** Such as `ENOENT`. */
  readonly error: string | undefined;
  /** The file that a returned descriptor refers to. */
  readonly resultPath: string | undefined;
}

export type TraceLine =
  | TracedCall
  | { readonly kind: 'exit'; readonly thread: number; readonly status: number | string }
  /** Up to 16 bytes that the call before it has read or written. */
  | { readonly kind: 'data'; readonly bytes: Buffer };

/**
 * Parses a trace in pieces of any size. These are the lines in strace's `strace.c`, `syscall.c` and
 * `util.c`. Each begins with the id of a thread, except for those of a dump.
 *
 *     call(…) = 3</path>                       also `= -1 ENOENT (…)`, and `(deleted)` after a path
 *     call(…) = ?                              no result: also `? ERESTARTSYS`, `? <unavailable>`
 *     call(… <unfinished ...>) = ?             no result: the thread has ended
 *     call(… <detached ...>                    no result: strace has let the thread go
 *     call(… <unfinished ...>                  interrupted by another thread's line
 *     <... call resumed>…                      the rest of that call
 *     execve(… <pid changed to 7 ...>          interrupted too: the thread takes its process's id
 *     +++ superseded by execve in pid 8 +++    that call of thread 8 has succeeded
 *     +++ exited with 0 +++
 *     +++ killed by SIGABRT (core dumped) +++
 *     --- SIGHUP {…} ---                       ignored, as is `--- stopped by SIGSTOP ---`
 *     [ Process PID=7 runs in 32 bit mode. ]   ignored
 *      | 00000  68 69 0a  hi. |                a dump of data
 *      * 3 bytes in buffer 0                   ignored, as is ` | <Cannot fetch …>`
 */
export class TraceParser {
  #rest = '';
  /** The start of each thread's interrupted call. */
  readonly #interrupted = new Map<number, string>();

  parse(piece: string): TraceLine[] {
    const lines = (this.#rest + piece).split('\n');
    this.#rest = lines.pop()!;
    return lines.flatMap((line) => this.#parseLine(line) ?? []);
  }

  #parseLine(line: string): TraceLine | undefined {
    const data = /^ \| [\da-f]{5,} {2}([\da-f ]{48})/.exec(line)?.[1];
    if (data) return { kind: 'data', bytes: Buffer.from(data.replaceAll(' ', ''), 'hex') };
    const head = /^(\d+) +(<\.{3} \S+ resumed>)?/.exec(line);
    if (head === null) return undefined;
    const thread = Number(head[1]);
    const text = (head[2] ? this.#takeInterrupted(thread) : '') + line.slice(head[0].length);
    const interruption = / <(?:unfinished|pid changed to \d+) \.{3}>$/.exec(text);
    if (interruption) {
      this.#interrupted.set(thread, text.slice(0, interruption.index));
      return undefined;
    }
    const exit = /^\+{3} (?:exited with (\d+)|killed by (\w+))/.exec(text);
    if (exit) return { kind: 'exit', thread, status: exit[2] ?? Number(exit[1]) };
    const successor = /^\+{3} superseded by execve in pid (\d+)/.exec(text)?.[1];
    if (successor === undefined) return parseCall(thread, text);
    // The line that resumes the call then finds no start, and is dropped.
    this.#interrupted.delete(thread);
    return parseCall(thread, `${this.#takeInterrupted(Number(successor))}) = 0`);
  }

  #takeInterrupted(thread: number): string {
    const start = this.#interrupted.get(thread) ?? '';
    this.#interrupted.delete(thread);
    return start;
  }
}

function parseCall(thread: number, text: string): TracedCall | undefined {
  const name = /^\w+(?=\()/.exec(text)?.[0];
  const equals = text.lastIndexOf(' = ');
  const tail = /^ = (-?\w+)(?:<([\\\w]*)>| (E\w+))?/.exec(text.slice(equals));
  if (name === undefined || tail === null || Number.isNaN(Number(tail[1]))) return undefined;
  return {
    kind: 'call',
    thread,
    name,
    args: text.slice(name.length + 1, text.lastIndexOf(')', equals)),
    result: Number(tail[1]),
    error: tail[3],
    resultPath: tail[2] === undefined ? undefined : decoded(tail[2]),
  };
}

const decoded = (escapes: string): string =>
  Buffer.from(escapes.replaceAll('\\x', ''), 'hex').toString();

export const stringsIn = (args: string): string[] =>
  Array.from(args.matchAll(/"([\\\w]*)"/g), ([, escapes]) => decoded(escapes!));

/** What the first file descriptor refers to, such as `/tmp/a` or `socket:[12]`. */
export const descriptorIn = (args: string): string => decoded(/<([\\\w]*)>/.exec(args)?.[1] ?? '');

/** Each path, with the folder that a call such as `mkdirat` gives for it. */
export const pathsIn = (args: string): { folder: string | undefined; path: string }[] =>
  Array.from(args.matchAll(/(?:<([\\\w]*)>, )?"([\\\w]*)"/g), ([, folder, path]) => ({
    folder: folder === undefined ? undefined : decoded(folder),
    path: decoded(path!),
  }));
