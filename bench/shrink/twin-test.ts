/**
 * Points a written test at a pair's twin. A user would fix the program instead, but most pairs
 * select their bug with a flag, which the test has recorded among its settings.
 */
import { invocationOf, type Pair, type Side } from '../verdicts/pair.ts';

export function testForTwin(test: string, pair: Pair): string {
  const broken = selectionOf(pair, 'broken');
  const twin = selectionOf(pair, 'twin');
  const wrapper = `
function onTwin(settings, key) {
  const options = { ...settings[key] };
  for (const name of ${JSON.stringify(Object.keys(broken.options))}) delete options[name];
  Object.assign(options, ${JSON.stringify(twin.options)});
  return { ...settings, ...${JSON.stringify(twin.settings)}, [key]: options };
}
const twin = {
  runScenario: (scenario, settings) => runScenario(scenario, onTwin(settings, 'option')),
  runTest: (settings) => runTest(onTwin(settings, 'option')),
  replayPlan: (plan, search) => replayPlan(onTwin(plan, 'options'), search),
};
`;
  return test.replace(/await (?=(runScenario|runTest|replayPlan)\()/, 'await twin.') + wrapper;
}

function selectionOf(pair: Pair, side: Side): Record<'options' | 'settings', object> {
  const { args } = invocationOf(pair, side, 'whole');
  const options: Record<string, string> = {};
  const settings: Record<string, string> = {};
  for (const [index, flag] of args.entries()) {
    const value = args[index + 1] ?? '';
    const [name = '', ...rest] = value.split('=');
    if (flag === '--option') options[name] = rest.join('=');
    if (flag === '--bin') options['bin'] = value;
    if (['--system', '--workload', '--config'].includes(flag)) settings[flag.slice(2)] = value;
  }
  return { options, settings };
}
