/** Errors for a node that did not start, with advice for the user. */
import { type DspError, environmentError, rootCauseOf, rootErrorOf } from '../core/errors.ts';
import { errorOriginOf } from '../core/host/origin.ts';
import type { NodeId } from '../core/model/ids.ts';
import { cleanExit } from '../core/model/node-exit.ts';
import { usesEnv } from '../core/model/roles.ts';
import type { System } from '../core/seams/system.ts';
import { SetUpTimeout, StartError, UnansweredProbe } from '../core/host/start-error.ts';
import { isAddressProblem } from './error-line.ts';
import { hasPlaceholderAddress } from './network/egress/names.ts';

/** One failed start of a node, as described in messages. */
export interface FailedStart {
  readonly node: NodeId;
  readonly system: System;
  /** The folder with its output. */
  readonly folder: string;
}

/** `status` is the exit status. `errorLine` is the line of output that explains it, if any. */
export function exitedDuringStartup(
  start: FailedStart,
  status: string,
  errorLine: string | undefined,
): DspError {
  const quoted = errorLine === undefined ? '' : `, after logging "${errorLine}"`;
  const isAddress = errorLine !== undefined && isAddressProblem(errorLine);
  // Exit code 0 gets the same advice as a listen error: some frameworks pass that error to the
  // program's callback, which mistakes it for success.
  const advice =
    isAddress || status === cleanExit ? withManualLink(listenHint) : lineHint(start, errorLine);
  return failed(start, 'exited', `exited during startup: ${status}${quoted}`, advice);
}

export const jobFailed = (
  job: FailedStart,
  status: string,
  errorLine: string | undefined,
): DspError =>
  environmentError(
    `job ${job.node} failed with ${status}${errorLine === undefined ? '' : `: ${errorLine}`}`,
    [lineHint(job, errorLine), `see ${job.folder}/stderr.log`].filter(Boolean).join('; '),
  );

export const jobTimedOut = ({ node, folder }: FailedStart, timeoutMs: number): DspError =>
  new SetUpTimeout(
    `job ${node} did not finish within ${timeoutMs} ms`,
    `--ready-timeout-ms gives it more time; see ${folder}/stderr.log`,
  );

/** The messages of Node.js, libpq, glibc, Go, Java and MySQL's client for an unknown host. */
const unknownHost =
  /\bENOTFOUND|EAI_AGAIN|could not translate host name|name or service not known|failure in name resolution|no such host|UnknownHostException|unknown (mysql )?server host/i;

/** Whether the line reports an unknown host name, or has one of dsp's placeholder addresses. */
export const isUnknownHost = (line: string): boolean =>
  unknownHost.test(line) || hasPlaceholderAddress(line);

/** The messages of Python, Node.js and Ruby for a missing package. */
const missingPackage =
  /ModuleNotFoundError|No module named|Cannot find (module|package)|cannot load such file/;

function lineHint(start: FailedStart, errorLine = ''): string | undefined {
  if (missingPackage.test(errorLine))
    return 'outside containers dsp builds and installs nothing: install its packages, or activate its virtual environment';
  return isUnknownHost(errorLine) ? withManualLink(namesHint(start)) : undefined;
}

function namesHint({ system }: FailedStart): string {
  // Only a system that declares roles has `plannedRoles`.
  if (system.plannedRoles === undefined)
    return 'no node has this host name: give the system roles, one of them with this name';
  const names = Object.entries(system.roles).flatMap(([name, { ports, aliases = [] }]) =>
    ports === undefined ? [] : [name].concat(aliases),
  );
  return `no role with ports has this host name (there are ${names.join(', ')}): add a role, or aliases to one`;
}

/** `reason` is the error of the last status request. */
export function didNotRespond(start: FailedStart, timeoutMs: number, reason: unknown): DspError {
  const cause = rootCauseOf(reason);
  const origin = originInUserCode(reason);
  if (origin !== undefined)
    return environmentError(
      `${cause}: ready or status threw this for node ${start.node} until ${timeoutMs} ms after its start`,
      `thrown at ${origin}`,
    );
  const isWrongPort = start.system.plannedRoles !== undefined && /refused/i.test(cause);
  const advice = isWrongPort ? portHint : withManualLink(silenceHint(reason));
  return failed(
    start,
    'not-ready',
    `did not respond within ${timeoutMs} ms of its start: ${cause}`,
    advice,
  );
}

/** Chooses the advice for a node that did not respond. The error may be that of any driver. */
function silenceHint(reason: unknown): string {
  const error = rootErrorOf(reason);
  if (!(error instanceof UnansweredProbe))
    return /refused|closed/i.test(rootCauseOf(error)) ? listenHint : statusHint;
  // Docker's port forwarding also accepts and closes while the server does not listen.
  return error.ending === 'closed' ? `${probeHint}; otherwise ${listenHint}` : probeHint;
}

const probeHint = "set probe to the port's protocol, such as probe: 'tls' if it uses TLS";
const listenHint =
  'it must listen on the address that it is given, listenHost, at the ports of its system';
const portHint =
  'check that it listens at this port, which comes from `ports` of its role or Compose service, and on 0.0.0.0 or listenHost (docs/guides/roles.md)';
const statusHint = 'check `ready`, `status` and `clientProbe` in the system definition';

const withManualLink = (advice: string): string => `${advice} (docs/guides/your-own-system.md)`;

/**
 * Builds the error. The advice is left out for dsp's own demo programs (`usesEnv`), which always
 * listen at the address in their configuration.
 */
function failed(
  { node, system, folder }: FailedStart,
  kind: 'exited' | 'not-ready',
  problem: string,
  advice?: string,
): DspError {
  const hint =
    advice !== undefined && !usesEnv(system)
      ? `${advice}; see also ${folder}/stderr.log`
      : `see ${folder}/stderr.log`;
  return new StartError({ kind, node }, `node ${node} ${problem}`, { hint });
}

/**
 * The file and line in the user's code that threw the error. Undefined for connection errors, which
 * the node may have caused, and for errors from elsewhere.
 */
export function originInUserCode(reason: unknown): string | undefined {
  const root = rootErrorOf(reason);
  const isConnectionError =
    root instanceof DOMException ||
    (root instanceof Error && ('code' in root || 'syscall' in root));
  const origin = errorOriginOf(root);
  const isInFile = origin !== undefined && /:\d+$/.test(origin);
  return isInFile && !isConnectionError ? origin : undefined;
}
