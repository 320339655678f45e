/**
 * Progress on a terminal: one task that listr2 redraws on stderr, with the status below its title.
 */
import { Listr, ListrLogger, ProcessOutput, type ListrDefaultRendererLogLevels } from 'listr2';
import { terminalLine } from '../paint.ts';
import type { ProgressFormatter, ProgressView, ProgressSnapshot } from './snapshot.ts';

/** Rates are averaged over this time, so that they do not change too fast to read. */
const windowSeconds = 2;
/** Limits the listed lines, because those that scroll out of the terminal cannot be redrawn. */
const listedMax = 12;

/** Draws until it is disposed of, and then removes its output. */
export function liveView<S extends ProgressSnapshot>(
  title: string,
  lineOf: ProgressFormatter<S>,
): ProgressView<S> {
  const shownTitle = terminalLine(title);
  const ended = Promise.withResolvers<void>();
  // listr2 passes in the object through which a task changes its display. This stands in until
  // then.
  let wrapper: { title: string | undefined; output: string } = { title: shownTitle, output: '' };
  const task = {
    title: shownTitle,
    task: (_: unknown, taskWrapper: typeof wrapper) => {
      wrapper = taskWrapper;
      return ended.promise;
    },
  };
  const finished = new Listr([task], {
    // dsp handles signals itself: listr2 would end the process on the first Ctrl-C.
    registerSignalListeners: false,
    rendererOptions: {
      clearOutput: true,
      formatOutput: 'truncate',
      logger: stderrLogger(),
    },
  }).run();
  // The snapshots of the last `windowSeconds`, oldest first, and the lines that stay above the
  // status.
  const recent: S[] = [];
  const listed: string[] = [];
  return {
    update(now) {
      while (recent.length > 1 && now.elapsedSeconds - recent[0]!.elapsedSeconds > windowSeconds)
        recent.shift();
      wrapper.output = [...listed.slice(-listedMax), lineOf(recent[0], now, true)]
        .map((line) => terminalLine(line))
        .join('\n');
      recent.push(now);
    },
    list: (line) => void listed.push(line),
    note(line) {
      wrapper.title = terminalLine(`${line} · ${title}`);
    },
    async [Symbol.asyncDispose]() {
      ended.resolve();
      await finished;
    },
  };
}

/** stdout is data, so all output of listr2 goes to stderr. */
const stderrLogger = (): ListrLogger<ListrDefaultRendererLogLevels> =>
  new ListrLogger<ListrDefaultRendererLogLevels>({
    useIcons: false,
    toStderr: [],
    processOutput: new ProcessOutput(process.stderr, process.stderr),
  });
