/** Detects the port of a Node.js server from the source code of its entry file. */
import { detected, parsePortNumber, type DetectedFacts } from './detected-facts.ts';

export function sourceFindings(text: string, file: string): DetectedFacts {
  const code = withoutComments(text);
  const port = portPatterns
    .map((pattern) => parsePortNumber(pattern.exec(code)?.[1] ?? ''))
    .find(Boolean);
  return detected('ports', port === undefined ? [] : [port], file);
}

/** Whether the server listens on a hard-coded port that no environment variable overrides. */
export function hasFixedPort(text: string): boolean {
  const code = withoutComments(text);
  return (
    fixedPort.test(code) || (!/\benv\b/.test(code) && portPatterns.some((each) => each.test(code)))
  );
}

const withoutComments = (text: string): string => text.replaceAll(/^\s*(\/\/|\*|\/\*).*$/gm, '');

/** `listen(3000`, `listen({ port: 3000` */
const fixedPort = /\blisten\(\s*(?:\{[^}]*?\bport:\s*)?(\d+)/;

const portPatterns: readonly RegExp[] = [
  fixedPort,
  // `process.env.PORT ?? 3000`, `Number(process.env['PORT'] || '3000')`, `const port = 3000`
  /\bport\b['"\])]*\s*(?:\?\?|\|\||[:=])\s*['"]?(\d+)/i,
];
