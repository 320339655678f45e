/** Explains the built-in nemeses, workloads and systems, from their registries. */
import { allNemesesOf, builtIn } from '../run/plan/definitions.ts';
import { optionalFact, type Topic, topicOf } from './explanation.ts';

interface Registered {
  readonly description: string;
  readonly options?: Readonly<Record<string, string>>;
}

const topicOfRegistry = (
  title: string,
  kind: string,
  page: string,
  registry: Readonly<Record<string, Registered>>,
): Topic =>
  topicOf(
    title,
    Object.entries(registry).map(([name, { description, options = {} }]) => ({
      name,
      kind,
      what: description,
      facts: [
        ...optionalFact('options', Object.keys(options).join(', ')),
        ['next', `Select it with \`dsp test --${kind} ${name}\`.`],
      ],
      page,
    })),
  );

export const nemeses = topicOfRegistry(
  'nemeses',
  'nemesis',
  'docs/reference/faults.md',
  allNemesesOf(builtIn),
);

export const workloads = topicOfRegistry(
  'workloads',
  'workload',
  'docs/reference/workloads.md',
  builtIn.workloads,
);

export const systems = topicOfRegistry(
  'systems',
  'system',
  'docs/reference/systems.md',
  builtIn.systems,
);
