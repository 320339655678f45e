/** A trace as strace 6.1 writes it, of a shell that starts a daemon and then calls it. */
import { StartLog } from './start-log.ts';
import { TraceParser } from './trace-format.ts';

const hex = (text: string): string => Buffer.from(text).toString('hex').replaceAll(/../g, '\\x$&');

/** Strings and descriptors are readable here, and hexadecimal in a real trace. */
export const sampleTrace = `\
10 execve("/bin/sh", ["sh", "up.sh"], ["A=1"]) = 0
10 chdir("run") = 0
10 vfork( <unfinished ...>
11 execve("./kv", ["./kv", "--name", "é ) = 1"], ["A=1", "B=x=y"]) = 0
10 <... vfork resumed>) = 11
11 clone(child_stack=NULL, flags=SIGCHLD) = 12
11 +++ exited with 0 +++
12 clone3({flags=CLONE_VM|CLONE_THREAD}, 88) = 13
13 mkdirat(AT_FDCWD</p/run>, "data", 0777) = 0
13 openat(AT_FDCWD</p/run>, "data/wal", O_WRONLY|O_CREAT, 0666) = 3</p/run/data/wal>
13 openat(AT_FDCWD</p/run>, "none.conf", O_RDONLY) = -1 ENOENT (No such file or directory)
13 fdatasync(3</p/run/data/wal>) = 0
13 +++ exited with 0 +++
12 bind(4<socket:[77]>, {sa_family=AF_INET, sin_port=htons(8001)}, 16) = 0
10 clone(child_stack=NULL, flags=SIGCHLD) = 14
14 execve("/bin/cli", ["cli"], ["A=1"]) = 0
14 read(0, 0x7f8ee5ce7000, 0x20000) = 0x3
 | 00000  68 69 0a                                          hi.              |
14 connect(3<socket:[78]>, {sa_family=AF_INET, sin_port=htons(8001)}, 16) = -1 EINPROGRESS (…)
14 +++ killed by SIGTERM +++
`.replaceAll(/(")(.*?)(")|(?<=\w)(<)(.*?)(>)/g, (match) =>
  [match[0], hex(match.slice(1, -1)), match.at(-1)].join(''),
);

export function logOf(pieces: readonly string[]): StartLog {
  const [parser, log] = [new TraceParser(), new StartLog('/p')];
  for (const line of pieces.flatMap((piece) => parser.parse(piece))) log.add(line);
  return log;
}
