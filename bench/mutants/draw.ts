/** Draws a sample of the mutants that StrykerJS finds in the demo systems and in the gallery. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Instrumenter } from '@stryker-mutator/instrumenter';
import { patternNamed } from '../../nodes/patterns/registry.ts';
import { hash32 } from '../../src/core/random.ts';

export interface Mutant {
  /** The same in every checkout that has this line of code. */
  readonly id: string;
  /** Relative to the checkout. */
  readonly file: string;
  readonly line: number;
  readonly original: string;
  readonly replacement: string;
  /** The whole file with the change. */
  readonly mutated: () => string;
  /** A demo system, or the folder of a service. */
  readonly target: { readonly system: string } | { readonly service: string };
}

/** The gallery has few lines, and would hardly occur in a sample of all. */
const galleryShare = 0.15;

/** What judges, describes or configures a node, and what does not run in the simulator. */
const notOfNodes =
  /\.(test|fixture)\.ts$|\/(bugs|clues|events|invariants|pattern|traced-.*|system|options|parts|promises|held|main|registry|log-bound|one-leader|ask-status|exit-report|committed-entries-stay|reached-by-quorum)\.ts$/;

const invariant = /\bobservedInvariant\(/;

/** A change there is not a bug of the system, or makes its traces lie. */
const observation = /\b(trace|log|always|sometimes|reachable|unreachable|failpoint)\(/;

/** A `size` of `Infinity` gives all mutants of the demo systems, in the order of the seed. */
export async function drawMutants(root: string, size: number, seed: string): Promise<Mutant[]> {
  const systems = 'replicated-log,paxos,quorum-store,gossip,partitioned-store';
  const ofNodes = globSync(`nodes/{${systems},kit,patterns/*}/*.ts`, { cwd: root }).filter(
    (file) => !notOfNodes.test(file) && !invariant.test(readFileSync(join(root, file), 'utf8')),
  );
  const ofGallery = globSync('examples/services/*/*.{js,ts}', { cwd: root }).filter(
    (file) => !/\/(shared|node_modules)\/|dsp\.config\.ts$/.test(file),
  );
  const rank = ({ id }: Mutant): number => hash32(`${seed}/${id}`);
  const sample = async (files: readonly string[], count: number): Promise<Mutant[]> =>
    (await mutantsIn(root, files)).toSorted((a, b) => rank(a) - rank(b)).slice(0, count);
  if (size === Infinity) return sample(ofNodes, size);
  const services = Math.round(size * galleryShare);
  return [...(await sample(ofNodes, size - services)), ...(await sample(ofGallery, services))];
}

const silent = new Proxy({}, { get: () => () => false }) as ConstructorParameters<
  typeof Instrumenter
>[0];

async function mutantsIn(root: string, names: readonly string[]): Promise<Mutant[]> {
  const contents = new Map(names.map((name) => [name, readFileSync(join(root, name), 'utf8')]));
  const { mutants } = await new Instrumenter(silent).instrument(
    Array.from(contents, ([name, content]) => ({ name, content, mutate: true })),
    {
      plugins: null,
      legacyDecorators: false,
      ignorers: [],
      excludedMutations: ['StringLiteral', 'Regex'],
    },
  );
  const all = mutants.flatMap(({ fileName: file, location, replacement, status }) => {
    const content = contents.get(file)!;
    const lines = content.split('\n');
    const [start, end] = [location.start, location.end].map(
      ({ line, column }) =>
        lines.slice(0, line).reduce((sum, text) => sum + text.length + 1, 0) + column,
    );
    const text = lines[location.start.line]!.trim();
    if (status === 'Ignored' || observation.test(text)) return [];
    const original = content.slice(start, end);
    // `a && b && c` may become `a && b || c`, whose parent needs it as one operand.
    const inserted = /^[^{].*(\|\||&&)/s.test(replacement) ? `(${replacement})` : replacement;
    const mutant: Mutant = {
      id: hash32([file, text, original.split('\n')[0], replacement].join()).toString(36),
      file,
      line: location.start.line + 1,
      original,
      replacement,
      mutated: () => content.slice(0, start) + inserted + content.slice(end),
      target: targetOf(file),
    };
    return [mutant];
  });
  return [...new Map(all.map((mutant) => [mutant.id, mutant])).values()];
}

function targetOf(file: string): Mutant['target'] {
  const [top, second, third] = file.split('/') as [string, string, string];
  if (top === 'examples') return { service: `examples/services/${third}` };
  if (second === 'kit')
    return { system: third === 'own-log.ts' ? 'quorum-store' : 'replicated-log' };
  return { system: second === 'patterns' ? patternNamed(third)!.system : second };
}
