/**
 * A scenario as data, and its source text. The data comes from a run's folder, which anyone may
 * have written. So it only selects from the calls below, and all else is written as a literal.
 */
import { fields } from '../core/data/fields.ts';
import { sourceLiteral } from '../core/text/literal.ts';

export const scriptFunctions = [
  'step',
  'load.surge',
  'cluster.isolate',
  'cluster.kill',
  'cluster.losePower',
  'cluster.pause',
  'cluster.inject',
  'cluster.heal',
  'until.writes',
  'until.event',
  'until.newLeader',
  'until.recovered',
  'until.elapsed',
] as const;

export interface ScriptCall {
  readonly call: (typeof scriptFunctions)[number];
  /** JSON values. At any depth, `{ variable: 'leader' }` stands for that variable. */
  readonly args: readonly unknown[];
}

/** Looks up the current leader and followers of a role, and declares variables for them. */
export interface ScriptBinding {
  readonly leader: string;
  readonly followers: readonly string[];
  readonly role?: string | undefined;
}

export type ScriptStatement = ScriptCall | ScriptBinding;

export interface ScenarioScript {
  readonly name: string;
  readonly repeat: number;
  readonly statements: readonly ScriptStatement[];
}

const variableName = /^(leader|follower[A-Z])\d*$/;

/** The text of a `scenario.ts`. */
export const scenarioSource = (script: ScenarioScript): string =>
  `import { defineScenario } from 'dsp-harness';\n\nexport default ${scenarioExpression(script)};\n`;

/** `defineScenario({ … })`, on several lines. */
export function scenarioExpression({ name, repeat, statements }: ScenarioScript): string {
  const calls = statements.filter((statement) => 'call' in statement);
  const used = new Set(calls.flatMap(({ args }) => variablesIn(args)));
  const lines = statements.flatMap((statement) =>
    'call' in statement ? callLine(statement) : bindingLines(statement, used),
  );
  const parameters = new Set(calls.map(({ call }) => call.split('.')[0]!));
  const injected = calls.filter(({ call }) => call === 'cluster.inject');
  const faults = [...new Set(injected.map(({ args }) => args[0]))];
  return [
    'defineScenario({',
    `  name: ${sourceLiteral(name)},`,
    ...(faults.length > 0 ? [`  needs: ${sourceLiteral({ faults })},`] : []),
    ...(repeat > 1 ? [`  repeat: ${sourceLiteral(repeat)},`] : []),
    `  async run({ ${[...parameters].toSorted().join(', ')} }) {`,
    ...lines.map((line) => `    ${line}`),
    '  },',
    '})',
  ].join('\n');
}

/** A valid name of a scenario, from the title or type of a finding. */
export const scenarioNameOf = (words: string): string =>
  words
    .toLowerCase()
    .match(/[a-z]{1,20}/g)
    ?.slice(0, 4)
    .join('-') ?? 'finding';

function callLine({ call, args }: ScriptCall): string {
  const text = `${call}(${args.map((arg) => sourceLiteral(arg, variableOf)).join(', ')});`;
  return call === 'load.surge' ? text : `await ${text}`;
}

function bindingLines(
  { leader, followers, role }: ScriptBinding,
  used: ReadonlySet<string>,
): string[] {
  const argument = role === undefined ? '' : sourceLiteral(role);
  const named = followers.filter((name) => used.has(name));
  const tuple = named.map(() => 'string').join(', ');
  const followerLine =
    named.length === 1
      ? `const ${named[0]!} = await cluster.follower(${argument});`
      : `const [${named.join(', ')}] = (await cluster.followers(${argument})) as [${tuple}];`;
  return [
    ...(used.has(leader) ? [`const ${leader} = await cluster.leader(${argument});`] : []),
    ...(named.length > 0 ? [followerLine] : []),
  ];
}

function variableOf(value: unknown): string | undefined {
  const { variable } = fields(value);
  return typeof variable === 'string' && variableName.test(variable) ? variable : undefined;
}

function variablesIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const variable = variableOf(value);
  return variable === undefined ? Object.values(value).flatMap(variablesIn) : [variable];
}
