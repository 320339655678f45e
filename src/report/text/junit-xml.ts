/** Renders JUnit's XML. All text may come from a node, and is escaped and made visible. */
import { visibleLine, visibleText } from '../../core/text/visible-text.ts';

export interface Suite {
  readonly name: string;
  /** Applies to all of its test cases. */
  readonly className: string;
  readonly seconds: number;
  readonly properties: Readonly<Record<string, string>>;
  readonly cases: readonly Case[];
}

export interface Case {
  readonly name: string;
  readonly seconds: number;
  readonly outcome: 'passed' | 'failure' | 'error' | 'skipped';
  /** `invalid (safety)`. */
  readonly type: string;
  readonly message: string;
  readonly text: string;
  /** Shown for a case that has passed. */
  readonly output?: string;
}

export function suitesXml(suites: readonly Suite[]): string {
  const sum = (valueOf: (suite: Suite) => number) =>
    suites.reduce((all, suite) => all + valueOf(suite), 0);
  const totals = attributes({
    tests: sum((suite) => suite.cases.length),
    failures: sum(failuresOf),
    errors: sum(errorsOf),
    time: sum((suite) => suite.seconds).toFixed(3),
  });
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="dsp"${totals}>`,
    ...suites.map(suiteXml),
    '</testsuites>',
    '',
  ].join('\n');
}

const failuresOf = ({ cases }: Suite): number =>
  cases.filter((each) => each.outcome === 'failure').length;
const errorsOf = ({ cases }: Suite): number =>
  cases.filter((each) => each.outcome === 'error').length;

function suiteXml(suite: Suite): string {
  const { cases, className, properties } = suite;
  const attributeText = attributes({
    name: suite.name,
    tests: cases.length,
    failures: failuresOf(suite),
    errors: errorsOf(suite),
    skipped: cases.filter((each) => each.outcome === 'skipped').length,
    time: suite.seconds.toFixed(3),
  });
  return [
    `  <testsuite${attributeText}>`,
    '    <properties>',
    ...Object.entries(properties).map(
      ([name, value]) => `      <property${attributes({ name, value })}/>`,
    ),
    '    </properties>',
    ...cases.map((each) => caseXml(className, each)),
    '  </testsuite>',
  ].join('\n');
}

function caseXml(className: string, testCase: Case): string {
  const { name, seconds, outcome, type, message, text, output } = testCase;
  const attributeText = attributes({ classname: className, name, time: seconds.toFixed(3) });
  if (outcome === 'passed')
    return output === undefined
      ? `    <testcase${attributeText}/>`
      : `    <testcase${attributeText}><system-out>${escaped(visibleLine(output))}</system-out></testcase>`;
  if (outcome === 'skipped')
    return `    <testcase${attributeText}><skipped${attributes({ message })}/></testcase>`;
  // GitLab shows the element's content and not its message.
  const content = `${visibleLine(message)}\n${visibleText(text)}`;
  return [
    `    <testcase${attributeText}>`,
    `      <${outcome}${attributes({ type, message })}>${escaped(content)}</${outcome}>`,
    '    </testcase>',
  ].join('\n');
}

const attributes = (values: Readonly<Record<string, string | number>>): string =>
  Object.entries(values)
    .map(([name, value]) => ` ${name}="${escaped(visibleLine(String(value)))}"`)
    .join('');

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
};

const escaped = (text: string): string => text.replace(/[&<>"']/g, (sign) => entities[sign]!);
