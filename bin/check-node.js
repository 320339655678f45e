// Exits on a Node that is too old for dsp. The syntax is old on purpose, so that such a Node gets here.
if (parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(
    'dsp: needs Node 26 or newer, but this is Node ' + process.versions.node + '\n',
  );
  process.exit(69);
}
