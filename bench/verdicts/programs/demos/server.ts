/**
 * Runs a demo node of the installed dsp as a plain server, and prints the events of its trace file
 * as JSON lines. As with a buffered logger, they come late, and a kill loses the last ones.
 */
import { openSync, readFileSync } from 'node:fs';
import { declarationOf } from './patterns.ts';

const printEveryMs = 20;

const { demo, events = [], promised = [] } = declarationOf(process.env['PATTERN']!);
const { traceFile, peers } = JSON.parse(process.env['DSP_NODE']!) as {
  readonly traceFile: string;
  readonly peers: object;
};
const trace = openSync(traceFile, 'w+');

const lineOf = (event: string, fields: object): string =>
  `${JSON.stringify({ dsp: event, ...fields })}\n`;

/** The node runs in this thread and writes whole lines, so no read ends within a line. */
function printNewEvents(): void {
  const lines = readFileSync(trace, 'utf8').split('\n').slice(0, -1);
  const printed = lines
    .map((line) => JSON.parse(line) as { readonly event: string })
    .filter(({ event }) => events.includes(event))
    .map(({ event, ...fields }) => lineOf(event, withoutStamps(fields)));
  if (printed.length > 0) process.stdout.write(printed.join(''));
}

/** dsp adds its own node, order and time. */
const withoutStamps = (fields: object): object => ({
  ...fields,
  node: undefined,
  number: undefined,
  timeNs: undefined,
});

for (const name of promised) process.stdout.write(lineOf('invariant-promised', { name }));
if (events.includes('voters-counted'))
  process.stdout.write(lineOf('voters-counted', { voters: Object.keys(peers).length + 1 }));
setInterval(printNewEvents, printEveryMs).unref();
process.on('exit', printNewEvents);

const manifest = import.meta.resolve('dsp-harness/package.json');
await import(new URL(`dist/nodes/${demo}/main.js`, manifest).href);
