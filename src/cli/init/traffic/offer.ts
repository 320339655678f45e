/** Offers a project's traffic to the user: as the key `traffic`, and in the rows of the output. */
import type { InitRow } from '../row.ts';
import { fillIn } from '../scaffold.ts';
import { commentText, type Literal, printLiteral } from '../typescript.ts';
import type { HttpSuite } from './suite.ts';
import type { TrafficSurvey } from './survey.ts';

const readySuite = ({ suites }: TrafficSurvey): HttpSuite | undefined =>
  suites.find(({ obstacle }) => obstacle === undefined);

/** Whether the new configuration has traffic that `dsp explore` can use as it is. */
export const hasReadyTraffic = (traffic: TrafficSurvey): boolean =>
  (readySuite(traffic) ?? traffic.recording) !== undefined;

const settingOf = ({ command, port }: HttpSuite): Literal =>
  new Map<string, Literal>([['command', command], ...(port ? [['port', port] as const] : [])]);

const otherSuitesMax = 2;

/**
 * The lines for `defineConfig`. A suite with an obstacle stays a comment, as its requests might
 * go to a server that dsp did not start.
 */
export function trafficLines(traffic: TrafficSurvey): string[] {
  const { suites, recording } = traffic;
  const ready = readySuite(traffic);
  const alternatives = suites
    .filter((suite) => suite !== ready)
    .slice(0, otherSuitesMax)
    .flatMap((suite) => [
      suite.obstacle === undefined
        ? `// Or, from ${commentText(suite.from)}:`
        : fillIn(commentText(`for ${suite.from}, ${suite.obstacle}; then enable this`, 200)),
      `// traffic: ${printLiteral(settingOf(suite), '', Infinity)},`,
    ]);
  if (ready !== undefined)
    return [
      `// From ${commentText(ready.from)}. \`dsp explore\` runs it with BASE_URL, and records it.`,
      ...(ready.condition === undefined ? [] : [fillIn(ready.condition)]),
      ...`traffic: ${printLiteral(settingOf(ready), '', 88)},`.split('\n'),
      ...alternatives,
    ];
  return [...(recording ? [`traffic: ${printLiteral(recording)},`] : []), ...alternatives];
}

/** What was found. */
export function trafficRows(traffic: TrafficSurvey): InitRow[] {
  const { suites, recording, inProcess } = traffic;
  const ready = readySuite(traffic);
  const suiteRows = suites.slice(0, otherSuitesMax + 1).map((suite) => {
    const { tool, from, port, obstacle } = suite;
    const address = port === undefined ? '' : `, at port ${port}`;
    const source = commentText(from, 200);
    if (obstacle !== undefined)
      return ['tests', `${tool}, not yet usable`, `${source}: ${obstacle}`];
    return [suite === ready ? 'traffic' : 'tests', tool + address, source];
  });
  const recordingRow = recording && [
    ready ? 'recording' : 'traffic',
    commentText(recording, 200),
    'it may hold passwords, and must start from an empty database',
  ];
  const inProcessRow = inProcess && [
    'tests',
    'cannot be recorded',
    `${commentText(inProcess.from, 200)} ${inProcess.value}; use dsp record`,
  ];
  return [...suiteRows, recordingRow, inProcessRow].filter((row) => typeof row === 'object');
}

/** The first steps with a configuration for which `hasReadyTraffic` holds. */
export function trafficSteps(traffic: TrafficSurvey): InitRow[] {
  const ready = readySuite(traffic);
  const source = ready ? `records ${commentText(ready.command, 60)}` : 'replays the recording';
  return [
    ...(ready?.condition ? [['next', 'check the front end', ready.condition]] : []),
    ['next', 'npx dsp explore --depth first', `${source}, and tries the likeliest races`],
    ['next', 'npx dsp explore', 'tries all races and failed statements'],
  ];
}

/** How to get traffic without tests. */
export const recordStep: InitRow = [
  'or',
  'npx dsp record',
  'click through the application, then run npx dsp explore --traffic traffic.har',
];
