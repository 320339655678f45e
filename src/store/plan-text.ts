/**
 * Formats a plan as indented JSON with one line for each operation of its schedule, and for each
 * recorded request, so that people can read it.
 */
import { trafficOf } from '../core/model/mode-traits.ts';
import type { Plan } from '../core/model/plan.ts';

/** The result has no final line break. */
export function planText({ schedule, ...rest }: Plan): string {
  const text = withStepsOnLines(rest);
  if (schedule === undefined) return text;
  const { operations, ...others } = schedule;
  const fields = Object.entries(others).map(
    ([name, value]) => `"${name}": ${JSON.stringify(value)}`,
  );
  const lines = operations.map((operation) => `      ${JSON.stringify(operation)}`);
  const list = lines.length === 0 ? '[]' : `[\n${lines.join(',\n')}\n    ]`;
  const members = [...fields, `"operations": ${list}`].map((member) => `    ${member}`);
  // Reopen the object by cutting off its closing brace, and append the schedule as its last field.
  return `${text.slice(0, -'\n}'.length)},\n  "schedule": {\n${members.join(',\n')}\n  }\n}`;
}

function withStepsOnLines(plan: Plan): string {
  const steps: readonly unknown[] = trafficOf(plan)?.script?.steps ?? [];
  const indexes = new Map(steps.map((step, index) => [step, index]));
  const text = JSON.stringify(
    plan,
    (_, value: unknown) => (indexes.has(value) ? { step: indexes.get(value) } : value),
    2,
  );
  // No string can match, because JSON escapes its line breaks.
  return text.replaceAll(/\{\n +"step": (\d+)\n +\}/g, (marker, index: string) =>
    steps.length === 0 ? marker : JSON.stringify(steps[Number(index)]),
  );
}
