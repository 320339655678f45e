/** Removes the comments of a script or configuration file, so that none passes for a setting. */
import type { Product } from '../../../core/products/product.ts';

/** Each pattern matches a comment, or captures a quoted string, in which none can begin. */
const afterStrings = (comment: RegExp): RegExp =>
  new RegExp(String.raw`("(?:\\.|[^"\\\n])*"|'[^'\n]*')|${comment.source}`, 'gm');

const syntaxes = {
  hash: afterStrings(/(?<!\S)#.*/),
  'hash-lines': /()^[ \t]*#.*/gm,
  // The slashes of `nats://n1` follow a colon.
  'hash-or-slashes': afterStrings(/(?<![^\s{},;\]"'])(?:#|\/\/).*|(?<!\S)\/\*[^]*?\*\//),
  ini: afterStrings(/(?<!\S)[#;].*/),
  properties: /()^[ \t]*[#!].*/gm,
  xml: /()<!--[^]*?-->/g,
};

const syntaxByExtension: Readonly<Record<string, keyof typeof syntaxes>> = {
  cfg: 'properties',
  cnf: 'ini',
  hcl: 'hash-or-slashes',
  ini: 'ini',
  json: 'hash-or-slashes',
  properties: 'properties',
  sh: 'hash',
  toml: 'hash',
  xml: 'xml',
  yaml: 'hash',
  yml: 'hash',
};

/**
 * `names` are those of one file, the server's own name for it first. Without a telling extension,
 * the syntax is that of the product's `.conf` files. Blank lines are removed too.
 */
export function withoutComments(text: string, names: readonly string[], product?: Product): string {
  const extension = names.map((name) => extensionPattern.exec(name)?.[1]).find(Boolean);
  const syntax = syntaxByExtension[extension ?? ''] ?? product?.confComments ?? 'hash';
  return text.replaceAll(syntaxes[syntax], '$1').replaceAll(/^[ \t]*\r?\n/gm, '');
}

const extensionPattern = new RegExp(
  String.raw`\.(conf|${Object.keys(syntaxByExtension).join('|')})(?:\.tmpl|\.template)?$`,
);
