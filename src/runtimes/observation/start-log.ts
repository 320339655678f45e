/** Turns the lines of a trace into the programs that ran, and what each of them did. */
import { resolve } from 'node:path';
import type { ProgramRun } from '../../core/model/observed-start.ts';
import {
  descriptorIn,
  pathsIn,
  stringsIn,
  type TracedCall,
  type TraceLine,
} from './trace-format.ts';

interface TracedProcess {
  readonly pid: number;
  folder: string;
  run: ProgramRun | undefined;
  /** The programs that this process has executed, each in place of the one before. */
  readonly own: ProgramRun[];
  readonly input: Buffer[];
  /** The stream to which a dump after its last call belongs. */
  stream: 'input' | 'output' | undefined;
}

const inputLinesMax = 1000;
const outputBytesMax = 2 ** 14;

export class StartLog {
  readonly runs: ProgramRun[] = [];
  /** Counts what had not happened before: a command line, an open port, a file that is read. */
  news = 0;
  /** The paths that were run, read, moved or linked before their content had been replaced. */
  readonly originals = new Set<string>();
  readonly #replaced = new Set<string>();
  readonly #folder: string;
  readonly #byThread = new Map<number, TracedProcess>();
  /** A child's first calls can precede the line that says whose child it is. */
  readonly #early = new Map<number, TraceLine[]>();
  readonly #known = new Set<string>();
  #lastThread = 0;
  #moment = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  add(line: TraceLine): void {
    const thread = line.kind === 'data' ? this.#lastThread : line.thread;
    this.#lastThread = thread;
    if (this.#moment++ === 0) this.#begin(thread, this.#folder, undefined);
    this.#apply(thread, line);
  }

  #apply(thread: number, line: TraceLine): void {
    const process = this.#byThread.get(thread);
    if (process === undefined) {
      if (!this.#early.has(thread)) this.#early.set(thread, []);
      this.#early.get(thread)!.push(line);
    } else if (line.kind === 'data') this.#transferred(process, line.bytes);
    else if (line.kind === 'exit') this.#exited(process, thread, line.status);
    else this.#called(process, line);
  }

  #transferred({ stream, input, run }: TracedProcess, bytes: Buffer): void {
    if (stream === 'input' && input.length < inputLinesMax) input.push(bytes);
    if (stream !== 'output' || run === undefined) return;
    run.output += bytes.toString('latin1');
    // The rest of a cut line could be the end of a secret, which nothing would recognise.
    if (run.output.length > outputBytesMax)
      run.output = run.output.slice(outputBytesMax / 2).replace(/^[^\n]*/, '');
  }

  #begin(pid: number, folder: string, run: ProgramRun | undefined): void {
    run?.pids.add(pid);
    this.#byThread.set(pid, { pid, folder, run, own: [], input: [], stream: undefined });
  }

  #exited(process: TracedProcess, thread: number, status: number | string): void {
    this.#byThread.delete(thread);
    if (thread !== process.pid) return;
    process.run?.pids.delete(thread);
    if (process.run?.pids.size === 0) process.run.endedAt = this.#moment;
    for (const run of process.own) {
      run.status = status;
      run.input = Buffer.concat(process.input).toString();
    }
  }

  #called(process: TracedProcess, call: TracedCall): void {
    const { name, args, result } = call;
    const { run } = process;
    process.stream = undefined;
    if (name === 'bind' || name === 'connect') {
      if (run !== undefined) this.#usedSocket(process, run, call);
    } else if (result < 0) {
      if (name.startsWith('rename') && call.error === 'EXDEV')
        run?.unmoved.add(absolutePathsIn(args, process)[0] ?? '');
    } else if (name === 'read') process.stream = 'input';
    else if (name.startsWith('write')) process.stream = 'output';
    else if (/^(clone|v?fork)/.test(name)) {
      if (args.includes('CLONE_THREAD')) this.#byThread.set(result, process);
      else this.#begin(result, process.folder, run);
      const early = this.#early.get(result) ?? [];
      this.#early.delete(result);
      for (const line of early) this.#apply(result, line);
    } else if (name.startsWith('execve')) this.#executed(process, args);
    else if (name === 'chdir') process.folder = resolve(process.folder, stringsIn(args)[0] ?? '');
    else if (name === 'fchdir') process.folder = descriptorIn(args);
    else if (run !== undefined) this.#usedFile(process, run, call);
  }

  #executed(process: TracedProcess, args: string): void {
    const [path = '', words = '', variables = ''] = args.split(', [');
    const assignments = stringsIn(variables).map((text): [string, string] => {
      const [name = '', ...value] = text.split('=');
      return [name, value.join('=')];
    });
    const run: ProgramRun = {
      parent: process.run,
      program: absolutePathsIn(path, process)[0] ?? process.folder,
      words: stringsIn(words),
      environment: new Map(assignments),
      folder: process.folder,
      startedAt: this.#moment,
      pids: new Set([process.pid]),
      status: undefined,
      endedAt: undefined,
      input: '',
      output: '',
      bound: [],
      wantedPorts: new Set(),
      connected: new Map(),
      read: new Set(),
      written: new Set(),
      updated: new Set(),
      madeFolders: new Set(),
      removed: new Set(),
      synced: new Set(),
      unmoved: new Set(),
    };
    process.run?.pids.delete(process.pid);
    process.run = run;
    process.own.push(run);
    this.runs.push(run);
    this.#tookContentOf(run.program);
    this.#note(run.words.join('\0'));
  }

  #usedSocket({ folder }: TracedProcess, run: ProgramRun, call: TracedCall): void {
    const { name, args, result } = call;
    const port = Number(/_port=htons\((\d+)\)/.exec(args)?.[1] ?? 0);
    const path = args.includes('sun_path="') ? resolve(folder, stringsIn(args)[0] ?? '') : '';
    if (name === 'bind' && port !== 0) run.wantedPorts.add(port);
    if (name === 'connect') run.connected.set(path || port, this.#moment);
    else if (result < 0) return;
    else if (path !== '') run.written.add(path);
    // A port that the kernel chooses is in no configuration, and differs at each start.
    else if (port !== 0) {
      const socket = /\d+/.exec(descriptorIn(args))?.[0] ?? '';
      run.bound.push({ socket, port, boundAt: this.#moment });
      this.#note(`port ${port}`);
    }
  }

  #usedFile(process: TracedProcess, run: ProgramRun, call: TracedCall): void {
    const { name, args, resultPath } = call;
    const paths = absolutePathsIn(args, process);
    const path = paths.at(-1);
    if (path === undefined) run.synced.add(descriptorIn(args));
    else if (/^\/(proc|sys|dev)\//.test(path)) return;
    else if (name.startsWith('mkdir')) run.madeFolders.add(path);
    else if (name.startsWith('unlink')) {
      run.removed.add(path);
      this.#replaced.add(path);
    } else if (/^(rename|link|creat)/.test(name)) {
      if (paths.length > 1) this.#tookContentOf(paths[0]!);
      if (!name.startsWith('link')) run.written.add(path);
      this.#replaced.add(path);
    } else if (/O_WRONLY|O_RDWR/.test(args)) {
      run.written.add(resultPath ?? path);
      if (args.includes('O_TRUNC')) this.#replaced.add(resultPath ?? path);
      else run.updated.add(resultPath ?? path);
      if (args.includes('O_RDWR')) this.#tookContentOf(resultPath ?? path);
      this.#known.add(path);
    } else {
      // Both names of a symbolic link are needed to read it again.
      run.read.add(path).add(resultPath ?? path);
      this.#tookContentOf(resultPath ?? path);
      this.#note(path);
    }
  }

  #tookContentOf(path: string): void {
    if (!this.#replaced.has(path)) this.originals.add(path);
  }

  #note(event: string): void {
    if (!this.#known.has(event)) this.news += 1;
    this.#known.add(event);
  }
}

const absolutePathsIn = (args: string, process: TracedProcess): string[] =>
  pathsIn(args).map(({ folder = process.folder, path }) => resolve(folder, path));
