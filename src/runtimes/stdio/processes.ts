/** Runs Maelstrom nodes, which use standard input and output, as processes of this host. */
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import type { UserProgram } from '../../core/host/user-program.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { ClusterSpec, Runtime } from '../../core/seams/runtime.ts';
import { visibleLine } from '../../core/text/visible-text.ts';
import { hostClock } from '../../core/time.ts';
import { redactor } from '../../redaction/current.ts';
import { writableLog } from '../../store/raw-logs.ts';
import { startCluster, type Backend } from '../cluster.ts';
import type { Delivery } from '../delivery.ts';
import { emptyFolder, hasFileNewerThan } from '../disks/model/empty-folder.ts';
import { markDisks } from '../leftovers/disks.ts';
import { nodeFolder } from '../nodes.ts';
import { dataFolderOf } from '../process/commands.ts';
import { startNodeProcess, type NodeProcess } from '../process/node-process.ts';
import { confineToView } from '../files/views.ts';
import { superviseRun, type Supervisor } from '../supervisor/supervisor.ts';
import { stdioCluster, stdioSettingsOf, type StdioCluster } from './cluster.ts';
import { deliveryOf } from './deliveries.ts';
import { echoLog } from './echo-log.ts';
import { dataVariable, executableOf, interpreterHint } from './program.ts';

type OnDelivery = ((delivery: Delivery) => void) | undefined;

/** Wraps a runtime so that it uses this backend for systems of such nodes. */
export const withStdioNodes = (runtime: Runtime, onDelivery: OnDelivery): Runtime => ({
  ...runtime,
  start: (spec, signal) =>
    spec.system.stdio === undefined
      ? runtime.start(spec, signal)
      : startCluster(spec, (resources) => openBackend(spec, onDelivery, resources), signal),
});

export const echoToTerminal = (line: string): void =>
  void process.stderr.write(`${visibleLine(redactor().text(line))}\n`);

async function openBackend(
  spec: ClusterSpec,
  onDelivery: OnDelivery,
  resources: AsyncDisposableStack,
): Promise<Backend> {
  const { runFolder, topology } = spec;
  const settings = stdioSettingsOf(spec);
  const command = executableOf(settings.command);
  for (const node of topology.nodes) mkdirSync(nodeFolder(runFolder, node), { recursive: true });
  if (!spec.keepDisks) markDisks(runFolder);
  const supervisor = resources.use(superviseRun(runFolder));
  const full = new AbortController();
  const confinement = await confineToView(
    {
      kind: 'maelstromNode',
      owner: 'the nodes',
      sharesHost: spec.sharesHost,
      command,
      workingFolder: '.',
      real: [runFolder],
      onFull: (error) => full.abort(error),
      warn: spec.warn,
    },
    supervisor,
    resources,
  );
  for (const node of settings.echoed.has('stderr') ? topology.nodes : [])
    resources.use(
      echoLog(writableLog(join(nodeFolder(runFolder, node), 'stderr.log')), (line) =>
        echoToTerminal(`${node}: ${line}`),
      ),
    );
  const cluster = resources.use(
    stdioCluster(
      spec,
      settings,
      {
        clock: hostClock,
        jitterMs: 0,
        onTransit: onDelivery && ((transit) => onDelivery(deliveryOf(transit))),
        echo: echoToTerminal,
      },
      () => interpreterHint(command[0]!),
    ),
  );
  const lost = AbortSignal.any([cluster.members.lost, full.signal]);
  return {
    launch: async (node) => launch(spec, node, { command, confinement }, cluster, supervisor),
    foldersOf: (node) => ({ disk: dataFolderOf(spec, node) }),
    health: { clock: hostClock, status: cluster.status },
    async emptyDisk(node) {
      const hasData = hasFileNewerThan(dataFolderOf(spec, node), new Date(0));
      emptyFolder(dataFolderOf(spec, node));
      return hasData;
    },
    clocks: undefined,
    disks: undefined,
    cluster: { clock: hostClock, ...cluster.members, lost },
  };
}

/**
 * Limits the input that a node has not read yet, as during a pause. Further messages are dropped.
 */
const unreadBytesMax = 2 ** 26;
const lineCharactersMax = 2 ** 26;

function launch(
  spec: ClusterSpec,
  node: NodeId,
  { command: [file, ...args], confinement }: Pick<UserProgram, 'command' | 'confinement'>,
  cluster: StdioCluster,
  supervisor: Supervisor,
): NodeProcess {
  const dataFolder = resolve(dataFolderOf(spec, node));
  const started = startNodeProcess(
    {
      node,
      confinement,
      file: file!,
      arguments: args,
      environment: { [dataVariable]: dataFolder },
      address: { host: node, port: 0, others: {} },
      dataFolder,
      folder: nodeFolder(spec.runFolder, node),
      hasStdoutPipe: true,
    },
    supervisor,
  );
  const { stdout } = started;
  const stdin = started.stdin!;
  let unwritten = '';
  const flush = (): void => {
    if (stdin.writable) stdin.write(unwritten);
    unwritten = '';
  };
  const { onLine, onEnd, onProtocolError } = cluster.attach(node, (line) => {
    if (!stdin.writable || stdin.writableLength > unreadBytesMax) return false;
    // Writes are most of dsp's cost and each wakes the node, so they are batched per loop turn.
    if (unwritten === '') setImmediate(flush);
    unwritten += `${line}\n`;
    return true;
  });
  let partialLine = '';
  stdout!.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = chunk.split('\n');
    lines[0] = partialLine + lines[0]!;
    partialLine = lines.pop()!;
    for (const line of lines) onLine(line);
    if (partialLine.length <= lineCharactersMax) return;
    partialLine = '';
    onProtocolError(
      environmentError(
        `${node} wrote a line of more than 64 MiB on stdout: expected a line break after each message`,
      ),
    );
  });
  return { ...started, ended: started.ended.finally(onEnd) };
}
