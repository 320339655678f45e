/** The options with which strace is run, and a parser for the lines that it then writes. */

/** `?` marks a call that some architectures lack. */
const calls = [
  'execve,clone,?clone3,?fork,?vfork,chdir,fchdir',
  '?open,openat,?openat2,?creat,?mkdir,mkdirat,?rename,?renameat,renameat2,?unlink,unlinkat',
  'fsync,fdatasync,bind,connect,read',
].join();

/** Linux passes no longer argument to a program. */
const stringLengthMax = 2 ** 17;

/**
 * `-xx` writes every string in hexadecimal, so no name can be mistaken for syntax. `-y` adds the
 * path to a file descriptor. Of `read`, only the data of standard input is shown.
 */
export const traceOptions = (file: string): string[] => [
  ...`-f --seccomp-bpf -xx -y -s ${stringLengthMax} -o`.split(' '),
  file,
  ...['abbrev=!execve', 'signal=SIGKILL,SIGTERM,SIGABRT,SIGSEGV']
    .concat('raw=read', 'read=0', `trace=${calls}`)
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
  /** The file that a returned descriptor refers to. */
  readonly resultPath: string | undefined;
}

export type TraceLine =
  | TracedCall
  | { readonly kind: 'exit'; readonly thread: number; readonly status: number | string }
  /** Up to 16 bytes that the call before it has read. */
  | { readonly kind: 'data'; readonly bytes: Buffer };

/** Parses a trace in pieces of any size. A call that another thread interrupts has two lines. */
export class TraceParser {
  #rest = '';
  readonly #unfinished = new Map<string, string>();

  parse(piece: string): TraceLine[] {
    const lines = (this.#rest + piece).split('\n');
    this.#rest = lines.pop()!;
    return lines.flatMap((line) => parseLine(this.#joined(line)) ?? []);
  }

  #joined(line: string): string {
    const [head = '', thread = '', resumed] = /^(\d+) +(<\.{3} \w+ resumed>)?/.exec(line) ?? [];
    if (resumed) return (this.#unfinished.get(thread) ?? '') + line.slice(head.length);
    if (!line.endsWith(unfinishedMark)) return line;
    this.#unfinished.set(thread, line.slice(0, -unfinishedMark.length));
    return '';
  }
}

const unfinishedMark = ' <unfinished ...>';

function parseLine(line: string): TraceLine | undefined {
  const data = /^ \| [\da-f]{5,} {2}([\da-f ]{48})/.exec(line)?.[1];
  if (data) return { kind: 'data', bytes: Buffer.from(data.replaceAll(' ', ''), 'hex') };
  const exit = /^(\d+) +\+{3} (?:exited with (\d+)|killed by (\w+))/.exec(line);
  if (exit) return { kind: 'exit', thread: Number(exit[1]), status: exit[3] ?? Number(exit[2]) };
  const head = /^(\d+) +(\w+)\(/.exec(line);
  const equals = line.lastIndexOf(' = ');
  const tail = /^ = (-?\w+)(?:<([\\\w]*)>)?/.exec(line.slice(equals));
  if (head === null || tail === null || Number.isNaN(Number(tail[1]))) return undefined;
  return {
    kind: 'call',
    thread: Number(head[1]),
    name: head[2]!,
    args: line.slice(head[0].length, line.lastIndexOf(')', equals)),
    result: Number(tail[1]),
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
