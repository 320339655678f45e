/**
 * Starts a Toxiproxy server for a run, in a separate process group with its output in a file, and
 * waits until it is ready.
 *
 * A response on the port proves nothing, because another server may be listening there, and the
 * real Toxiproxy keeps running when its port is taken. So the first request contains a marker,
 * which must appear in this process's log.
 *
 * The server is either the real Toxiproxy or dsp's embedded imitation. The embedded one exits when
 * its stdin ends. The real one does not notice that dsp's main process (the controller) is gone, so
 * the caller must kill its process group, which it receives through `onSpawn`.
 */
import { randomUUID } from 'node:crypto';
import { execa } from 'execa';
import { environmentError, messageOf } from '../../core/errors.ts';
import type { Address } from '../../core/seams/system.ts';
import { hostClock, nsPerMs, sleep } from '../../core/time.ts';
import { freePort } from './free-port.ts';
import { openProcessLog, type ProcessLog } from './process-log.ts';
import { type ServerProgram, serverProgram, versionHint } from './server-program.ts';
import { parseToxiproxyResponse, toxiproxyVersionSchema } from './responses.ts';
import { createTransport, type TransportReply, type Transport } from './transport.ts';

export interface ToxiproxyOptions {
  /**
   * `auto`: the real server if it is on PATH, else the embedded one. `embedded`, or the path of a
   * server.
   */
  readonly choice: string;
  readonly host: string;
  /** 0 selects any free port. */
  readonly port: number;
  readonly seed: number | string;
  /** The file to which the server's output is appended. */
  readonly logFile: string;
  /** A command prefix that enters the network in which the server must run. */
  readonly prefix?: readonly string[];
  /** Called immediately with the process's id, which is also that of its group. */
  readonly onSpawn?: (pid: number) => void;
}

export interface RunningToxiproxy extends AsyncDisposable {
  readonly kind: ServerProgram['kind'];
  readonly address: Address;
  /** Without a trailing slash. */
  readonly apiUrl: string;
  /** `2.12.0`, `git` if it was built by `go install`, `2.13.0+embedded`. */
  readonly version: string;
  readonly pid: number;
  readonly logFile: string;
  /** Resolves when the process has ended for any reason. */
  readonly ended: Promise<void>;
}

const portsTried = 10;
const readyMsMax = 15_000;
const responseMsMax = 500;
const endMsMax = 2000;
const pollMs = 10;
const quotedLengthMax = 200;

/** Starts a server and waits until it responds. A failure or an abort leaves nothing running. */
export async function startToxiproxy(
  options: ToxiproxyOptions,
  signal: AbortSignal,
): Promise<RunningToxiproxy> {
  const program = await serverProgram(options.choice);
  const isPortFixed = options.port !== 0;
  for (let tried = 1; ; tried++) {
    signal.throwIfAborted();
    const port = isPortFixed ? options.port : await freePort(options.host);
    const running = await start(program, { ...options, port }, signal);
    if (running !== 'port taken') return running;
    if (isPortFixed || tried === portsTried) {
      throw environmentError(`Toxiproxy's port ${port} on ${options.host} is taken`);
    }
  }
}

async function start(
  program: ServerProgram,
  options: ToxiproxyOptions,
  signal: AbortSignal,
): Promise<RunningToxiproxy | 'port taken'> {
  const { host, port } = options;
  const apiUrl = `http://${host.includes(':') ? `[${host}]` : host}:${port}`;
  using log = openProcessLog(options.logFile);
  const child = spawn(program, options, log);
  if (child.pid === undefined) throw environmentError(`${program.file} cannot be started`);
  options.onSpawn?.(child.pid);
  const state = { gone: false };
  const ended = child.then(() => void (state.gone = true));
  const end = async (): Promise<void> => {
    child.kill();
    await ended;
  };
  // The process is ended on every way out, unless `move` below hands it over to the caller.
  await using starting = new AsyncDisposableStack();
  starting.defer(end);
  const outcome = await ready({ program, apiUrl, log, hasEnded: () => state.gone }, signal);
  if (outcome === 'port taken') return outcome;
  starting.move();
  return {
    kind: program.kind,
    address: { host, port },
    apiUrl,
    version: outcome.version,
    pid: child.pid,
    logFile: options.logFile,
    ended,
    [Symbol.asyncDispose]: end,
  };
}

/**
 * Spawns the server in a separate process group, so that Ctrl-C in the terminal reaches only dsp.
 */
const spawn = (
  program: ServerProgram,
  { host, port, seed, prefix = [] }: ToxiproxyOptions,
  { output }: ProcessLog,
) => {
  const command = [...prefix, program.file, ...program.arguments(host, port, String(seed))];
  return execa(command[0]!, command.slice(1), {
    env: {
      // The real server logs requests only at this level, and without the setting it logs too much.
      LOG_LEVEL: 'debug',
      // A token in the user's environment is for their own server. This one would demand it too.
      TOXIPROXY_AUTH_TOKEN: '',
    },
    stdin: 'pipe',
    stdout: output,
    stderr: output,
    buffer: false,
    reject: false,
    killDescendants: true,
    forceKillAfterDelay: endMsMax,
  });
};

interface Starting {
  readonly program: ServerProgram;
  readonly apiUrl: string;
  readonly log: ProcessLog;
  readonly hasEnded: () => boolean;
}

/** Sends requests until one appears in the log of this server. */
async function ready(
  { program, apiUrl, log, hasEnded }: Starting,
  signal: AbortSignal,
): Promise<{ readonly version: string } | 'port taken'> {
  using transport = createTransport(responseMsMax);
  const mark = `dsp/${randomUUID()}`;
  const deadline = AbortSignal.timeout(readyMsMax);
  for (;;) {
    signal.throwIfAborted();
    // Checked before the log is read, so that the log of an ended server is complete.
    const ended = hasEnded();
    const result = await requestVersion(apiUrl, mark, transport);
    const written = await log.written();
    if (result.reply !== undefined && written.includes(mark))
      return { version: versionIn(result.reply, program) };
    if (/address already in use|is taken/.test(written)) return 'port taken';
    if (ended || written.includes('Server finished with error')) {
      throw environmentError(`${program.file} exited during startup: ${lastLine(written)}`);
    }
    if (deadline.aborted) {
      const last =
        result.reply === undefined
          ? `the last request failed: ${result.failure}`
          : `the last response was ${quoted(result.reply)}, but its log does not show the request`;
      throw environmentError(
        `${program.file} did not start within ${readyMsMax / 1000} s; ${last}`,
        program.kind === 'real' ? versionHint : undefined,
      );
    }
    await sleep(hostClock, pollMs * nsPerMs, signal);
  }
}

type VersionResult =
  | { readonly reply: TransportReply }
  | { readonly reply?: never; readonly failure: string };

const requestVersion = (
  apiUrl: string,
  mark: string,
  transport: Transport,
): Promise<VersionResult> =>
  transport.send('GET', `${apiUrl}/version`, { headers: { 'User-Agent': mark } }).then(
    (reply) => ({ reply }),
    (error: unknown) => ({ failure: messageOf(error) }),
  );

/** Throws if the reply has no version: asking again would not change it. */
function versionIn(reply: TransportReply, { file }: ServerProgram): string {
  try {
    return parseToxiproxyResponse(toxiproxyVersionSchema, JSON.parse(reply.body), 'GET /version')
      .version;
  } catch (error) {
    const hint = reply.status === 401 ? 'it must not set TOXIPROXY_AUTH_TOKEN itself' : versionHint;
    throw environmentError(`${file} responded to GET /version with ${quoted(reply)}`, hint, error);
  }
}

const quoted = ({ status, body }: TransportReply): string =>
  `status ${status}: ${body.replaceAll(/\s+/g, ' ').trim().slice(0, quotedLengthMax)}`;

const lastLine = (text: string): string =>
  text.trimEnd().split('\n').at(-1) || 'it wrote no reason; the disk may be full';
