/** Traces as strace 6.1 writes them. */
import { StartLog } from './start-log.ts';
import { TraceParser } from './trace-format.ts';

const hex = (text: string): string => Buffer.from(text).toString('hex').replaceAll(/../g, '\\x$&');

/** Strings and descriptors are readable in a test, and hexadecimal in a real trace. */
export const traceOf = (readable: string): string =>
  readable.replaceAll(/(")(.*?)(")|(?<=\w)(<)(.*?)(>)/g, (match) =>
    [match[0], hex(match.slice(1, -1)), match.at(-1)].join(''),
  );

/** A shell starts a daemon, and then calls it. */
export const sampleTrace = traceOf(`\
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
`);

/** Has every other kind of line. A launcher's second thread executes a server, which crashes. */
export const unusualTrace = traceOf(`\
20 execve("/bin/launch", ["launch"], []) = 0
20 [ Process PID=20 runs in 32 bit mode. ]
20 clone3({flags=CLONE_VM|CLONE_THREAD}, 88) = 21
20 clone3({flags=CLONE_VM|CLONE_THREAD}, 88) = 22
22 openat(AT_FDCWD</p>, "fifo", O_RDONLY <unfinished ...>) = ?
22 +++ exited with 0 +++
20 read(0,  <unfinished ...>
21 execve("/bin/kv", ["kv", "8001"], [] <pid changed to 20 ...>
20 +++ superseded by execve in pid 21 +++
20 <... execve resumed>) = 0
20 openat(AT_FDCWD</p>, "slow", O_RDONLY) = ? ERESTARTSYS (To be restarted if SA_RESTART is set)
20 --- SIGALRM {si_signo=SIGALRM, si_code=SI_KERNEL} ---
20 --- stopped by SIGSTOP ---
20 openat(AT_FDCWD</p>, "lost", O_RDONLY) = ? <unavailable>
20 openat(AT_FDCWD</p>, "gone", O_RDONLY) = 3</p/gone>(deleted)
20 rename("old", "older") = -1 EXDEV (Invalid cross-device link)
20 bind(4<socket:[79]>, {sa_family=AF_INET, sin_port=htons(8001)}, 16) = -1 EADDRINUSE (…)
20 writev(0x2, 0x7ffd5c0, 0x2) = 0x5
 * 3 bytes in buffer 0
 | 00000  6f 68 20                                          oh               |
 * 2 bytes in buffer 1
 | 00000  6e 6f                                             no               |
20 write(0x1, 0x1, 0x8) = -1 EFAULT (Bad address)
 | <Cannot fetch 8 bytes from pid 20 @0x1>
20 fork() = 23
23 execveat(3</bin/tool>, "", ["tool"], [], AT_EMPTY_PATH) = 0
23 mkdir("never", 0777 <detached ...>
20 ???( <unfinished ...>
20 <... ??? resumed>) = ?
20 +++ killed by SIGABRT (core dumped) +++
`);

export function logOf(pieces: readonly string[]): StartLog {
  const [parser, log] = [new TraceParser(), new StartLog('/p')];
  for (const line of pieces.flatMap((piece) => parser.parse(piece))) log.add(line);
  return log;
}
