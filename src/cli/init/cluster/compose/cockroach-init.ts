/** Adds `cockroach init`, which many Compose files leave to their README. */
import { printLiteral } from '../../typescript.ts';
import { guess } from '../nodes-draft.ts';
import type { ClusterFile } from './cluster-file.ts';

/** The entry of `roles` for that job. A node without `--join` initialises the cluster by itself. */
export function cockroachInitLines(
  { store, kept }: ClusterFile,
  roles: readonly string[],
): string[] {
  const { members, product } = store;
  if (product?.title !== 'CockroachDB' || kept.length > members.length) return [];
  const allWait = members.every(
    ({ script }) =>
      script.includes('--join') && script.includes('--insecure') && !/ init\b/.test(script),
  );
  if (!allWait) return [];
  const { name, image, script } = members[0]!;
  const port = /--(?:listen-addr[= ]\S*:|port[= ])(\d+)/.exec(script)?.[1] ?? product.port;
  const command = ['/cockroach/cockroach', 'init', '--insecure', `--host=${name}:${port}`];
  return [
    guess('no service initialises the cluster, so this job does'),
    "'init-cluster': {",
    `  job: true, dependsOn: ${printLiteral(roles, '', Infinity)}, image: ${printLiteral(image)},`,
    `  command: ${printLiteral(command, '', Infinity)},`,
    '},',
  ];
}
