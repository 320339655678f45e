// Preloaded into the Node.js processes of real nodes, so it is plain JavaScript for Node 18 and
// later. NODE_V8_COVERAGE writes at exit, and nodes are killed: this appends V8's counts twice a
// second. It sends the sources along, because a container has other files than its host.
'use strict';
const { randomUUID } = require('node:crypto');
const { appendFileSync, readFileSync } = require('node:fs');
const { Session } = require('node:inspector');
const { findSourceMap } = require('node:module');
const { fileURLToPath } = require('node:url');

const output = `${__dirname}/coverage-${randomUUID()}.jsonl`;
const described = new Set();
const session = new Session();
// Loaders that compile in memory, such as tsx, leave their maps only in this cache.
process.setSourceMapsEnabled(true);
session.connect();
session.post('Profiler.enable');
session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
setInterval(record, 500).unref();
process.on('exit', record);

function record() {
  session.post('Profiler.takePreciseCoverage', (error, taken) => {
    const lines = (error ? [] : taken.result).filter(isOwn).map(({ url, functions }) => {
      const script = described.has(url) ? undefined : describe(url);
      described.add(url);
      return `${JSON.stringify({ url, script, functions })}\n`;
    });
    try {
      if (lines.length > 0) appendFileSync(output, lines.join(''));
    } catch {
      // Coverage must not end the node.
    }
  });
}

function isOwn({ url }) {
  return url.startsWith('file:') && !/\/node_modules\/(?!dsp-harness\/dist\/)/.test(url);
}

function describe(url) {
  const path = fileURLToPath(url);
  const found = findSourceMap(url) ?? findSourceMap(path);
  if (!found) return { path, source: textOf(path) };
  const { payload, lineLengths } = found;
  const sourcesContent = payload.sources.map(
    (name, at) =>
      payload.sourcesContent?.[at] ?? textOf(name.startsWith('file:') ? new URL(name) : name),
  );
  const map = JSON.stringify({ ...payload, sourceRoot: '', sourcesContent });
  return { path, source: textOf(path), map, lineLengths };
}

function textOf(file) {
  try {
    return new TextDecoder().decode(readFileSync(file));
  } catch {
    return undefined;
  }
}
