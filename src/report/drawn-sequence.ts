/** The picture of a finding about actions, with the nodes' log lines of that moment. */
import type { SequenceStep } from '../core/findings/sequence.ts';
import type { Finding } from '../core/findings/verdict.ts';
import type { LogsAround } from './logs.ts';
import { toUs } from './micros.ts';
import type { LogLine } from './node-model.ts';
import type { DrawnSequence, DrawnStep } from './sequence-model.ts';
import { textOfLine } from './text-table.ts';

const stepsMax = 40;
const linesMax = 4;
/** Lines of real processes are stamped when they are seen, a little after they were written. */
const lateUs = 100_000;

export function drawnSequence(
  { sequence = [] }: Finding,
  logs: LogsAround | undefined,
): DrawnSequence | undefined {
  if (sequence.length === 0) return undefined;
  const shown = sequence.slice(0, stepsMax);
  const hosts = [...new Set(shown.flatMap(({ from, to }) => [from, to]))].filter(
    (host) => host !== undefined,
  );
  // A reply names its sender first, but its lane belongs behind the one that asked.
  const asking = shown
    .filter(({ kind }) => kind === 'request')
    .flatMap(({ from, to }) => [from, to]);
  const order = [
    ...new Set([
      ...hosts.filter(isClient),
      ...asking,
      ...shown.flatMap(({ from, to }) => [to, from]),
    ]),
  ].filter((host) => host !== undefined);
  const steps = shown.map((step) => drawnStep(step, order));
  return {
    lanes: order.map((lane) => textOfLine(lane, 40)),
    steps,
    logs: logs === undefined ? [] : linesOf(steps, order, logs),
  };
}

const isClient = (host: string): boolean => host.startsWith('client ');

const drawnStep = (step: SequenceStep, lanes: readonly string[]): DrawnStep => ({
  timeUs: toUs(step.timeNs),
  kind: step.kind,
  from: step.from === undefined ? -1 : lanes.indexOf(step.from),
  to: step.to === undefined ? -1 : lanes.indexOf(step.to),
  text: textOfLine(step.text, 200),
  place: textOfLine(step.place ?? '', 120),
  action: textOfLine(step.action ?? '', 80),
  untimed: step.untimed === true,
  stressed: step.stressed === true,
});

const roleName = (node: string): string => node.replace(/-\d+$/, '');

/** A line of JSON begins with fields that would leave no room for its message. */
const withoutRoutine = (line: LogLine): LogLine => ({
  ...line,
  text: line.text.replace(/^\{("(level|time|timestamp|pid|hostname)":("[^"]*"|\d+),)+/, '{… '),
});

/** Not the parts of a date, a time, an address or a word. */
const wholeNumbers = /(?<!\w|\d[.:-])\d+(?!\w|[.:-]\d)/g;

const trouble = /error|fail|retr|warn|fatal|reset|time(d )?out|terminat|shut|sigterm|abort|lost/i;

/** The nearest lines with an action's id or about trouble, or else any. Alike ones count once. */
function linesOf(
  steps: readonly DrawnStep[],
  lanes: readonly string[],
  logs: LogsAround,
): LogLine[] {
  const own = steps.filter(({ action }) => action !== '');
  const startUs = own[0]?.timeUs ?? 0;
  const endUs = own.at(-1)?.timeUs ?? 0;
  const faultsUs = steps
    .filter(({ kind, timeUs }) => (kind === 'lost' || kind === 'fault') && timeUs >= startUs)
    .map(({ timeUs }) => timeUs);
  const momentsUs = [...faultsUs.slice(0, 3), endUs];
  const isThen = ({ timeUs }: LogLine): boolean =>
    (timeUs >= startUs && timeUs <= endUs) ||
    momentsUs.some((us) => timeUs >= us && timeUs <= us + lateUs);
  const ids = new Set(own.map(({ action }) => action.split(' ').at(-1)));
  const hasId = ({ text }: LogLine): boolean =>
    (text.match(wholeNumbers) ?? []).some((number) => ids.has(number));
  const rank = (line: LogLine): number => 2 * Number(hasId(line)) + Number(trouble.test(line.text));
  // The trouble of a worker may matter, but not that of another instance of a drawn role.
  const isNear = (line: LogLine): boolean =>
    lanes.includes(line.node) ||
    hasId(line) ||
    (rank(line) > 0 && !lanes.map(roleName).includes(roleName(line.node)));
  const distance = ({ timeUs }: LogLine): number => Math.abs(timeUs - momentsUs[0]!);
  const lines = momentsUs.flatMap((us) => logs([us, us + lateUs / 2])).map(withoutRoutine);
  const near = lines.filter((line) => isThen(line) && isNear(line));
  const notable = near.filter((line) => rank(line) > 0);
  const best = (notable.length > 0 ? notable : near).toSorted(
    (a, b) => rank(b) - rank(a) || distance(a) - distance(b),
  );
  const alike = Map.groupBy(best, ({ node, text }) => `${node} ${text.replaceAll(/\d+/g, '')}`);
  return Array.from(alike.values(), ([first]) => first!)
    .slice(0, linesMax)
    .toSorted((a, b) => a.timeUs - b.timeUs);
}
