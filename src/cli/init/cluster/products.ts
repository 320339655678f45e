/** Recognises the products of the catalogue in images, commands and variables. */
import { imageName, tagOf } from '../../../compose/project/images.ts';
import type { StockClientName } from '../../../core/model/stock-clients.ts';
import { products } from '../../../core/products/catalogue.ts';
import type { Documented, Product } from '../../../core/products/product.ts';

/** Matches a name that has one of these patterns as a part, such as `cp-kafka` or `kafka2`. */
export const hasPart = (patterns: string): RegExp =>
  new RegExp(String.raw`(^|[-_./])(${alternatives(patterns)})\d*($|[-_./])`, 'i');

/** Matches a command line or script that starts one of these programs. */
export const startsProgram = (patterns: string): RegExp =>
  new RegExp(
    String.raw`(^|[;&|(]|sh -\w*c|\b(exec|until|while|then|do|gosu \w+|entrypoint\.sh) )[ \t"']*([\w./-]*/)?(${alternatives(patterns)})(?![^\s;"'])`,
    'm',
  );

const alternatives = (patterns: string): string => patterns.trim().replaceAll(/\s+/g, '|');

export const productOfImage = (image: string): Product | undefined =>
  products.find(({ images }) => hasPart(images).test(imageName(image)));

export const productOfCommand = (command: string): Product | undefined =>
  products.find(({ programs }) => programs !== undefined && startsProgram(programs).test(command));

export const productOfVariables = (names: readonly string[]): Product | undefined =>
  products.find(({ variables }) => names.some((name) => variables?.test(name)));

/** The variant that servers with these images and settings run, or else the product itself. */
export function variantOf(
  product: Product,
  imagesOfServers: readonly string[],
  settings: string,
): Documented {
  const variant = product.variants?.find(
    ({ images, programs, setting }) =>
      (images && imagesOfServers.some((image) => hasPart(images).test(imageName(image)))) ||
      (programs && startsProgram(programs).test(settings)) ||
      setting?.test(settings),
  );
  return variant ?? product;
}

/** The tags of those images that are the product's. */
export const tagsOf = (product: Product, images: readonly string[]): string[] =>
  images.filter((image) => productOfImage(image) === product).map((image) => tagOf(image));

/** `settings` are those of all its servers. */
export function stockClientOf(
  product: Product | undefined,
  settings: string,
): StockClientName | undefined {
  const client = product?.client;
  if (client === 'http' || client === 'program') return undefined;
  const isSharded = /cluster.enabled[\s="']+yes|^(REDIS|VALKEY)_NODES=|--cluster\s+create/im.test(
    settings,
  );
  return client === 'redis' && isSharded ? 'redis-cluster' : client;
}
