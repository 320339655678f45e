/** A result lists some of what a sweep has not tested by a phrase, and not by its name. */

const labels: Readonly<Record<string, RegExp>> = {
  audit: /^reads of old keys/,
  'bad-disks': /^full disks$/,
  'copied-folders': /^disk faults in /,
  'crash-point': /\bcrash points( \(.+\))?$/,
  'crash-state': /\bcrash states( \(.+\))?$/,
  failpoint: /^failpoints$/,
  'first-start-scripts': /points? of the first start$/,
  'hold-line': /^holds of some log lines$/,
  'mapped-writes': /writes through mmap$/,
  membership: /^nodes that leave$/,
  'other-workloads': /^the calls /,
  'outside-control': /^whether data is kept outside the disks$/,
  'outside-state': /^power losses of the data outside the disks$/,
  partition: /^dsp's own partitions$/,
  'posix-disk': /^losses that only POSIX allows$/,
  reboot: /^a real reboot$/,
  snapshot: /^snapshots$/,
  'unordered-disk': /^zeros, holes and reordered writes$/,
  upgrade: /^(an upgrade|rolling an upgrade back)$/,
};

export const namesOfLabel = (printed: string): string[] =>
  Object.keys(labels).filter((name) => labels[name]!.test(printed));
