/** The kind of project that the user has stated, with `--kind` or a flag that implies one. */
import { usageError } from '../../../core/errors.ts';
import type { ProjectKind } from './evidence.ts';

const impliedKinds = [
  ['openapi', 'service'],
  ['client', 'cluster'],
  ['load', 'cluster'],
  ['procfile', 'cluster'],
] as const;

type KindFlags = { readonly kind?: ProjectKind | undefined } & {
  readonly [Flag in (typeof impliedKinds)[number][0]]?: string | undefined;
};

/** Throws a usage error if the flags contradict each other. */
export function kindStatedIn(flags: KindFlags): ProjectKind | undefined {
  const implied = impliedKinds.find(([flag]) => flags[flag] !== undefined);
  if (implied === undefined) return flags.kind;
  const [flag, kind] = implied;
  if (flags.kind !== undefined && flags.kind !== kind)
    throw usageError(
      `--kind ${flags.kind} cannot be combined with --${flag}, which is for a ${kind}`,
    );
  return kind;
}
