#!/usr/bin/env node
// The launcher. Its syntax is old on purpose: a Node that is too old parses it before the check runs.
import './check-node.js';

// Of the harness's failure: only a command that has come to its end leaves another.
process.exitCode = 70;

defineUserVariables();
void Promise.resolve()
  .then(function () {
    enableCompileCache();
    return mainModule();
  })
  .then(function (url) {
    return import(url.href);
  })
  .then(function (main) {
    return main.main();
  })
  .catch(function (error) {
    process.stderr.write('dsp: the harness failed: ' + ((error && error.message) || error) + '\n');
    process.exitCode = 70;
  });

// An `import` of a built-in module would also load all its lazy parts, such as the streams of `fs`.
function builtIn(name) {
  return process.getBuiltinModule(name);
}

// Nodes, Toxiproxy and checks are processes of their own: with the same cache they start in half the time.
function enableCompileCache() {
  var folder = process.env.NODE_COMPILE_CACHE || cacheFolder();
  if (folder === undefined) return;
  var nodeModule = builtIn('module');
  var cache = nodeModule.enableCompileCache(folder);
  if (cache.status === nodeModule.constants.compileCacheStatus.ENABLED)
    process.env.NODE_COMPILE_CACHE = cache.directory;
}

// A container may run under a user id without a passwd entry. oclif and testcontainers look that entry up while they
// load, and throw, unless these variables are set. Docker gives such a user the same home.
function defineUserVariables() {
  try {
    builtIn('os').userInfo();
  } catch {
    process.env.HOME = process.env.HOME || '/';
    process.env.SHELL = process.env.SHELL || '/bin/sh';
  }
}

// The build starts faster, so a checkout runs its sources only when they differ from it.
function mainModule() {
  var root = new URL('..', import.meta.url);
  var source = new URL('src/cli/main.ts', root);
  var built = new URL('dist/src/cli/main.js', root);
  if (!builtIn('fs').existsSync(source)) return built;
  return import(new URL('src/cli/build-stamp.ts', root).href).then(function (stamp) {
    return stamp.isBuildCurrent(builtIn('url').fileURLToPath(root)) ? built : source;
  });
}

// Node's own choice could have been filled by another user, whose code would then run here. And where no folder can be
// made, as in /proc, Node would try forever.
function cacheFolder() {
  var uid = process.getuid && process.getuid();
  var folder = builtIn('path').join(builtIn('os').tmpdir(), 'node-compile-cache-' + uid);
  try {
    builtIn('fs').mkdirSync(folder, 0o700);
  } catch (error) {
    if (error.code !== 'EEXIST') return undefined;
  }
  var found = builtIn('fs').lstatSync(folder);
  return found.isDirectory() && found.uid === uid && (found.mode & 0o77) === 0 ? folder : undefined;
}
