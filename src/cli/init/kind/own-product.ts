/** Finds the product of the catalogue that a project builds, as opposed to one that it uses. */
import { basename } from 'node:path';
import { parseDockerfile } from '../../../compose/project/dockerfile.ts';
import { products } from '../../../core/products/catalogue.ts';
import type { Product } from '../../../core/products/product.ts';
import { distinctiveName, projectNamesOf, repositoriesOf } from '../checkout/image-names.ts';
import { productOfImage } from '../cluster/products.ts';
import type { Sourced } from '../detected-facts.ts';
import type { ProjectTree } from '../project-tree.ts';

export interface OwnProduct extends Sourced<Product> {
  /** The project is a clone of the product's repository. */
  readonly isUpstream: boolean;
  /** The repository or image, as an image's name, which tells the product's variants apart. */
  readonly name: string;
}

/** Looks at the project's repository, then at its names, and then at its Dockerfile's base. */
export function ownProductOf(tree: ProjectTree, systemName: string): OwnProduct | undefined {
  for (const { value: path, from } of repositoriesOf(tree.root)) {
    const value = productWithRepository((each) => each.toLowerCase() === path.toLowerCase());
    if (value !== undefined) return { value, from, isUpstream: true, name: asImageName(path) };
  }
  const names = projectNamesOf(tree.root, systemName);
  const hasItsName = (path: string): boolean => names.has(distinctiveName(basename(path)));
  const named = productWithRepository(hasItsName);
  if (named !== undefined) {
    const name = asImageName(named.repositories.find(hasItsName)!);
    return { value: named, from: "the project's name", isUpstream: false, name };
  }
  const { base } = parseDockerfile(tree.read('Dockerfile'));
  const packaged = productOfImage(base);
  return packaged && { value: packaged, from: 'Dockerfile', isUpstream: false, name: base };
}

/** In `MariaDB/server`, only the owner names the product. */
const asImageName = (repository: string): string => repository.replace('/', '-');

const productWithRepository = (matches: (repository: string) => boolean): Product | undefined =>
  products.find(({ repositories }) => repositories.some(matches));
