/** Finds tests in ordinary source files that send HTTP to a running application. */
import type { ProjectTree } from '../project-tree.ts';
import { addressIn, assignmentFor, type TestAddress } from './address.ts';
import { inProcessReason } from './in-process.ts';
import { outerTestName } from './scripts.ts';
import { commandIn, type HttpSuite } from './suite.ts';
import { type TestLanguage, testLanguages } from './test-languages.ts';

/** Of each language. The files whose paths suggest tests of a running server are read first. */
const filesMax = 400;

export const likeliestFirst = (files: readonly string[]): string[] =>
  files
    .toSorted((a, b) => Number(outerTestName.test(b)) - Number(outerTestName.test(a)))
    .slice(0, filesMax);

/** For each language, the largest group of tests that get their address in the same way. */
export function sourceSuites(tree: ProjectTree, envCode: string): HttpSuite[] {
  return testLanguages.flatMap((language) => {
    const tests = likeliestFirst(tree.matching(language.testFile)).flatMap((file) => {
      const address = addressOfTest(tree, file, language, envCode);
      return address === undefined ? [] : [{ file, address }];
    });
    const known = tests.filter(({ address }) => !address.isUnknown);
    const groups = Map.groupBy(known.length > 0 ? known : tests, ({ file, address }) =>
      JSON.stringify([address.variable ?? address.port, language.runOf(tree, [file]).folder]),
    );
    const [largest] = [...groups.values()].toSorted((a, b) => b.length - a.length);
    if (largest === undefined) return [];
    const { file: from, address } = largest[0]!;
    const files = largest.map(({ file }) => file);
    const { folder, command } = language.runOf(tree, files);
    const whole = commandIn(folder, assignmentFor(address), command);
    const obstacle = address.isUnknown && 'make the tests send their requests to BASE_URL';
    return [{ tool: language.tool, from, command: whole, port: address.port, obstacle }];
  });
}

/** A request that may write. Without one there is nothing to explore. */
const writes =
  /\b(POST|PUT|PATCH)\b|\b(Method)?(post|put|patch)(Form)?\b *[(,]|\b(create|update)\w*\(|\bKarate\b|\bcurl\b/i;

/** Elsewhere, a request to an unknown address is as likely to be for a third party. */
const endToEndFolder = /(^|\/)(e2e|acceptance|smoke|api[-_]tests?)\//;

/** Undefined unless the test, with its helpers, sends writes to a server that it does not start. */
function addressOfTest(
  tree: ProjectTree,
  file: string,
  { client, excluded, helpersOf, defaultPort }: TestLanguage,
  envCode: string,
): TestAddress | undefined {
  if (excluded.test(tree.code(file))) return undefined;
  const files = [...new Set([file, ...helpersOf(tree, file)])];
  const code = files.map((each) => tree.code(each)).join('\n');
  if (!client.test(code) || !writes.test(code) || inProcessReason(file, code)) return undefined;
  const address = addressIn(code, envCode);
  if (address !== undefined) return address;
  if (defaultPort === undefined) return endToEndFolder.test(file) ? { isUnknown: true } : undefined;
  // A client with a default address uses it only if the code names no other host.
  if (
    /\bbaseUri\b|\bsetBaseUri\b|https?:\/\//i.test(code.replaceAll(/.*http:\/\/localhost.*/g, ''))
  )
    return undefined;
  return { port: Number(/\b(?:set)?port\W+(\d{4,5})\b/i.exec(code)?.[1] ?? defaultPort) };
}
