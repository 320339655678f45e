/** Builds small HAR files for tests. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { scratchFolder } from '../../../core/host/scratch-folder.ts';
import type { TrafficEntry } from '../messages.ts';
import { openHar } from './read-har.ts';

export const harHeaders = (...lines: readonly string[]): object[] =>
  lines.map((line) => {
    const [, name, value] = /^(.+?): (.*)$/s.exec(line)!;
    return { name, value };
  });

/** `line` is a method and a path or URL. */
export function harEntry(
  line: string,
  request: object = {},
  response: object = {},
  rest: object = {},
): object {
  const [method, url] = line.split(' ') as [string, string];
  return {
    startedDateTime: '2025-03-01T10:00:00.000Z',
    request: {
      method,
      url: url.startsWith('/') ? `https://shop.invalid${url}` : url,
      headers: [],
      ...request,
    },
    response: { status: 200, headers: [], content: {}, ...response },
    ...rest,
  };
}

export const harText = (entries: readonly object[]): string =>
  JSON.stringify(
    { log: { pages: [{ title: 'é "entries": [{\\', entries: [] }], entries, version: '1.2' } },
    null,
    1,
  );

/** Writes a file that is removed after the test, and returns its path. */
export function harFileWith(content: string | Buffer): string {
  const folder = scratchFolder();
  onTestFinished(() => folder[Symbol.dispose]());
  const path = join(folder.path, 'a.har');
  writeFileSync(path, content);
  return path;
}

export const entriesIn = async (path: string): Promise<TrafficEntry[]> =>
  Array.fromAsync((await openHar(path)).entries());

export const readBack = (...entries: readonly object[]): Promise<TrafficEntry[]> =>
  entriesIn(harFileWith(harText(entries)));
