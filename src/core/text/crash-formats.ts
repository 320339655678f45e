/**
 * What runtimes and common servers print when a process or a thread crashes.
 *
 * A format is what a runtime writes, never a word: "this is not fatal" reports nothing, and neither
 * does the stack trace of an error that a server has handled. `test/fixtures/crashes` has recorded
 * output of the real programs.
 */
import {
  erlangError,
  goFatalError,
  goPanic,
  javaException,
  jvmError,
  loggedPanic,
  nodeException,
  pythonTraceback,
  type ReadCrash,
  redisAssertion,
  redisSignal,
  rustPanic,
  withNextLine,
} from './crash-readers.ts';

/** How a process or thread has ended. `exit` is an exit with no report of a crash. */
export type Symptom =
  | 'exit'
  | 'abort'
  | 'exception'
  | 'panic'
  | 'assertion'
  | 'bus-error'
  /** A segmentation fault, an illegal instruction, an arithmetic trap or a corrupt heap. */
  | 'memory-fault';

/** What a report shows to have ended. With `unknown`, the program may have handled the error. */
export type Casualty = 'process' | 'thread' | 'unknown';

export interface CrashFormat {
  /** Matches the first line. Without a `symptom`, its group is the signal's name or number. */
  readonly begin: RegExp;
  readonly symptom?: Symptom;
  readonly casualty: Casualty;
  /** For a report of several lines. */
  readonly read?: ReadCrash;
}

/** A cheap test that the first line of every report passes. */
export const mayBeginCrash =
  /panic|assert|exception|fatal|sig(nal|abrt|segv|bus|ill|fpe)|fault|abort|\^|terminat|traceback|error in process|crash|uncaught|unhandled|check failed|guru|\[bug\]|trap: |\(\): |detected|corruption|illegal|bus error|\.rb:|^Process /i;

/** Matches `source` at the start of a line, or after a log's time, level or name. */
const atMessageStart = (source: string, flags = ''): RegExp =>
  new RegExp(
    String.raw`(?<=^\s{0,8}|[\]|:"=#>\d]\s{0,8}|\b(?:ERROR|FATAL|WARN|CRITICAL)\s{1,8})(?:${source})`,
    flags,
  );

const signalText =
  'Segmentation fault|Bus error|Illegal instruction|Floating[- ]point exception|Aborted';

const formatsWith = (
  traits: Omit<CrashFormat, 'begin'>,
  ...begins: readonly RegExp[]
): CrashFormat[] => Array.from(begins, (begin) => ({ ...traits, begin }));

/** The first format that matches, and whose reader accepts the report, applies. */
export const crashFormats: readonly CrashFormat[] = [
  // Go. It handles the signals of cgo's code itself.
  { begin: /^panic: (?!true|false)/, symptom: 'panic', casualty: 'thread', read: goPanic },
  { begin: /^fatal error: /, symptom: 'panic', casualty: 'process', read: goFatalError },
  { begin: /^(SIG[A-Z]+): [a-z -]+$/, casualty: 'process', read: goFatalError },

  // Rust.
  { begin: /\bthread '.*panicked at /, symptom: 'panic', casualty: 'thread', read: rustPanic },
  { begin: /^fatal runtime error: /, symptom: 'abort', casualty: 'process' },

  // C and C++: glibc, libstdc++, libc++ and glog.
  ...formatsWith(
    { symptom: 'assertion', casualty: 'process' },
    /: Assertion [`'].+' failed\./,
    /^F\d{4,8} .*\] Check failed: /,
  ),
  ...formatsWith(
    { symptom: 'memory-fault', casualty: 'process' },
    /^(?:free|malloc|realloc|munmap_chunk)\(\): (?:invalid|double free|corrupted|unaligned)/,
    /^double free or corruption|^\*\*\* (?:stack smashing|buffer overflow) detected \*\*\*/,
  ),
  {
    begin: /^terminate called after throwing/,
    symptom: 'exception',
    casualty: 'process',
    read: withNextLine(/^\s+what\(\):/),
  },
  {
    begin: /^terminate called |^libc\+\+abi\S*: terminating/,
    symptom: 'exception',
    casualty: 'process',
  },

  // The JVM.
  { begin: /Exception in thread "/, symptom: 'exception', casualty: 'thread', read: javaException },
  {
    begin: /^# A fatal error has been detected/,
    symptom: 'abort',
    casualty: 'process',
    read: jvmError,
  },

  // Python: threading, _thread, multiprocessing and gunicorn. A bare traceback may be handled.
  {
    begin: /^(?:Exception in thread .+|Exception ignored in thread started by.+|Process \S+):\s*$/,
    symptom: 'exception',
    casualty: 'thread',
    read: pythonTraceback,
  },
  {
    begin: /\] Exception in worker process$/,
    symptom: 'exception',
    casualty: 'process',
    read: pythonTraceback,
  },
  {
    begin: /^Traceback \(most recent call last\):/,
    symptom: 'exception',
    casualty: 'unknown',
    read: pythonTraceback,
  },
  { begin: new RegExp(`^Fatal Python error: (${signalText})`), casualty: 'process' },
  { begin: /^Fatal Python error: /, symptom: 'abort', casualty: 'process' },

  // Node.js, and its simulation.
  { begin: /^\s*\^+\s*$/, symptom: 'exception', casualty: 'process', read: nodeException },
  {
    begin: /^Uncaught (?!exception)/,
    symptom: 'exception',
    casualty: 'process',
    read: withNextLine(),
  },
  {
    begin: /^FATAL ERROR: .*(?:Allocation failed|out of memory)/,
    symptom: 'abort',
    casualty: 'process',
  },

  // Erlang. A supervised process that only exits, as when its peer is gone, has not crashed.
  ...formatsWith(
    { symptom: 'exception', casualty: 'thread', read: erlangError },
    /Error in process <[\d.]+> .*with exit value:/,
    /\bcrasher:\s*$/,
  ),
  {
    begin:
      /^(?:Kernel pid terminated|init terminating in do_boot|Runtime terminating during boot) \(/,
    symptom: 'exception',
    casualty: 'process',
  },

  // .NET.
  {
    begin: /^Unhandled [eE]xception[.:] +[\w.]+Exception\b/,
    symptom: 'exception',
    casualty: 'process',
    read: javaException,
  },
  { begin: /^Fatal error\. System\.AccessViolation/, symptom: 'memory-fault', casualty: 'process' },
  {
    begin: /^Process terminated\. /,
    symptom: 'panic',
    casualty: 'process',
    read: withNextLine(/^(?! +at )/),
  },

  // Ruby.
  {
    begin: / terminated with exception \(report_on_exception is true\):/,
    symptom: 'exception',
    casualty: 'thread',
    read: withNextLine(/^\S.*:in [`']/, 'alone'),
  },
  {
    begin: /^\S+\.rb:\d+:in [`'].+': .* \([A-Z][\w:]*\)$/,
    symptom: 'exception',
    casualty: 'process',
  },
  { begin: new RegExp(String.raw`: \[BUG\] (${signalText})`, 'i'), casualty: 'process' },

  // Redis, PostgreSQL and InnoDB.
  {
    begin: /=== ASSERTION FAILED/,
    symptom: 'assertion',
    casualty: 'process',
    read: redisAssertion,
  },
  { begin: /# Guru Meditation: /, symptom: 'panic', casualty: 'process' },
  { begin: / crashed by signal: (\d+)/, casualty: 'process', read: redisSignal },
  { begin: /\bPANIC: {2}/, symptom: 'panic', casualty: 'process' },
  { begin: /^TRAP: \w[\w ]*\("/, symptom: 'assertion', casualty: 'process' },
  {
    begin: /InnoDB: Assertion failure/,
    symptom: 'assertion',
    casualty: 'process',
    read: withNextLine(/Failing assertion: /, 'alone'),
  },

  // What a parent or a signal handler logs: PostgreSQL, Redis, nginx, MySQL, gunicorn, bash, dash.
  ...formatsWith(
    { casualty: 'process' },
    /\b(?:terminated by|killed by|exited on|d got) signal:? (\d+|SIG[A-Z]+)\b/,
    /Worker \(pid:\d+\) was sent (SIG[A-Z]+)/,
    new RegExp(String.raw`^\S+: (?:line \d+: )? *\d+ (${signalText})\b`),
    new RegExp(String.raw`^(${signalText})(?: \(core dumped\))?$`),
  ),

  // What a program logs in place of its runtime, when it intercepts a crash.
  {
    begin: /"(?:level|severity)": ?"panic"|\blevel=panic\b/i,
    symptom: 'panic',
    casualty: 'thread',
    read: loggedPanic,
  },
  ...formatsWith(
    { symptom: 'panic', casualty: 'thread', read: loggedPanic },
    atMessageStart(String.raw`(?<!\w)(?:[pP]anic: (?!true|false|\d+$)|PANIC\b(?![=-]))|\[PANIC\]`),
    atMessageStart(
      String.raw`panic (?:serving|recovered)|recovered from (?:a )?panic|observed a panic|panicked at `,
      'i',
    ),
  ),
  // The exception of Node.js, Python and Java, but not a stack frame or a source line.
  {
    begin: /(?<!(?:new|raise|except) )\bAssertion(?:Failed)?Error\b(?!\.\S)/,
    symptom: 'assertion',
    casualty: 'unknown',
    read: withNextLine(),
  },
  {
    begin: atMessageStart(String.raw`assertion (?:[\x60'"(].{1,200} )?failed`, 'i'),
    symptom: 'assertion',
    casualty: 'thread',
  },
  {
    begin: atMessageStart(
      String.raw`(?:uncaught ?exception|unhandled ?rejection)(?:: (?!true|false)| in thread| at:|"(?!:))`,
      'i',
    ),
    symptom: 'exception',
    casualty: 'thread',
  },
];

/** By name, Linux's number and the text of strsignal(3). */
const symptomsOfSignals: readonly (readonly [RegExp, Symptom])[] = [
  [/^(?:SIGABRT|6|Aborted)$/i, 'abort'],
  [/^(?:SIGBUS|7|Bus error)$/i, 'bus-error'],
  [/^(?:SIGSEGV|11|SIGILL|4|SIGFPE|8)$|^(?:Segmentation|Illegal|Floating)/i, 'memory-fault'],
];

/** Undefined for a signal that is sent from outside, such as SIGKILL. */
export const symptomOfSignal = (signal: string): Symptom | undefined =>
  symptomsOfSignals.find(([pattern]) => pattern.test(signal))?.[1];
