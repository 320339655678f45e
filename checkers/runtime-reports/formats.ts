/**
 * The reports that race detectors and sanitizers write to a node's output.
 *
 * All reports of one tool begin with the same line, so a title also names the code at fault.
 * Otherwise accepting one race with `--known` would accept every race. Users keep these titles in
 * their files, so they have no addresses, line numbers or names of threads.
 */
import { messageTitle } from '../../src/core/text/log-message.ts';

export interface ReportFormat {
  readonly type: 'data-race' | 'sanitizer-report';
  /** Matches the first line. */
  readonly begin: RegExp;
  /** Matches the last line. Absent if the first line is all that is needed. */
  readonly end?: RegExp;
  /** One title for each bug in the report. `body` may be incomplete, as after a kill. */
  titles(header: RegExpExecArray, body: readonly string[]): readonly string[];
}

/** A cheap test that the first line of every report passes. */
export const mayBeginReport = /DATA RACE|Sanitizer: |: runtime error: /;

const summaryLine = /SUMMARY: \w+Sanitizer/;

/** The first format that matches applies. */
export const reportFormats: readonly ReportFormat[] = [
  {
    type: 'data-race',
    begin: /WARNING: DATA RACE\s*$/,
    end: /={18}/,
    titles: (_, body) => [located('data race', culpritsOf(body, racingAccess))],
  },
  {
    type: 'data-race',
    begin: /WARNING: ThreadSanitizer: data race/,
    end: summaryLine,
    titles: (_, body) => [located('data race', culpritsOf(body, racingAccess))],
  },
  {
    type: 'sanitizer-report',
    begin: /ERROR: LeakSanitizer: detected memory leaks/,
    end: summaryLine,
    titles(_, body) {
      const direct = culpritsOf(body, /Direct leak of/);
      // The objects of a cycle are all indirect leaks.
      const culprits = direct.length > 0 ? direct : culpritsOf(body, /Indirect leak of/);
      const problem = 'memory leak';
      return culprits.length === 0 ? [problem] : culprits.map((each) => located(problem, [each]));
    },
  },
  {
    type: 'sanitizer-report',
    // A sanitizer also logs its own troubles, which say nothing about the program.
    begin:
      /(?:ERROR: \w+|WARNING: (?:Thread|Memory))Sanitizer: (?!.*(?:out of memory|memory layout|memory mapping|failed to))(.+?)(?: on | \(|:| 0x|$)/,
    end: summaryLine,
    titles: ([, problem], body) => [located(messageTitle(problem!), culpritIn(body))],
  },
  {
    // UBSan. Go's `panic: runtime error: …` has no line and column before it.
    type: 'sanitizer-report',
    begin: /(?<![^\s/])([^\s/:]+):\d+:\d+: runtime error: (.+)/,
    titles: ([, file, problem]) => [`undefined behaviour in ${file}: ${messageTitle(problem!)}`],
  },
];

const racingAccess = /\b(read|write) (of size \d+ )?at 0x\w+ by /i;

const located = (problem: string, culprits: readonly string[]): string =>
  culprits.length === 0 ? problem : `${problem} in ${culprits.join(' and ')}`;

/**
 * The culprits of the stacks with this heading. They are sorted, because either access of a race
 * may come first.
 */
function culpritsOf(body: readonly string[], heading: RegExp): string[] {
  const paragraphs = body.join('\n').split(/\n\s*\n/);
  const stacks = paragraphs.filter((paragraph) => heading.test(paragraph));
  return [...new Set(stacks.flatMap((stack) => culpritIn(stack.split('\n'))))].toSorted();
}

/** The innermost function of the program itself; empty if no frame names one. */
function culpritIn(lines: readonly string[]): string[] {
  for (const line of lines) {
    const [, name] = goFrame.exec(line) ?? nativeFrame.exec(line) ?? [];
    if (name === undefined || libraryFunction.test(name) || librarySource.test(line)) continue;
    // Rust ends a symbol with a hash that differs between builds.
    return [name.replace(/::h[\da-f]{16}$/, '')];
  }
  return [];
}

const goFrame = /^ {2}(\S+)\(\)\s*$/;
/** `#1 0x55d8 in copy /src/a.c:7`, or ThreadSanitizer's `#0 Log::add(int) a.cc:5 (a+0x1210)`. */
const nativeFrame = /^\s+#\d+ (?:0x\w+ in |(?!0x))(\S.*?)(?: [^\s()]+)?(?: \([^()]*\))*\s*$/;
const libraryFunction =
  /^(runtime\.|internal\/|sync(\/atomic)?\.|__|<null>|operator (new|delete)|(\S+ )?(std|alloc|core)::|((m|c|re)alloc|free|strn?dup|mem(cpy|move|set))$)/;
const librarySource = /\/include\/c\+\+\/|libsanitizer\/|compiler-rt\/|lib[almt]san\.so/;
