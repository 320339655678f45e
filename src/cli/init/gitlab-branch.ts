/**
 * Generates the script that creates the branch for a GitLab schedule (ADR 60). A schedule starts
 * all jobs of its ref, so this branch has one file, which includes only dsp's nightly jobs.
 */
import { basename } from 'node:path';
import { gitlabFile } from './gitlab-files.ts';
import { seedVariable } from './workflow-text.ts';

/** It has no default, so every schedule passes it, and GitLab refuses it for any other file. */
export const refInput = 'dsp-ref';
export const seedInput = 'dsp-seed';
export const refVariable = 'NIGHTLY_REF';

export const nightlyBranchOf = (nightlyFile: string): string =>
  basename(nightlyFile, '.yml').replace('.', '-');

/** A push with `[skip ci]` starts nothing, whatever file GitLab reads. A schedule ignores it. */
export function branchScript(nightlyFile: string): string {
  const branch = nightlyBranchOf(nightlyFile);
  return `#!/bin/sh
# Pushes the branch ${branch}, whose pipeline has only the jobs of ${nightlyFile}.
# Run it once. Then schedule that branch, with your default branch as the input ${refInput}.
# Arguments: the remote [origin], and the project's CI/CD configuration file [${gitlabFile}].
set -eu
remote=\${1:-origin}
file=\${2:-${gitlabFile}}

pipeline() {
  cat <<'END'
spec:
  inputs:
    ${refInput}:
      description: The branch or commit to test
    ${seedInput}:
      description: The seed of a night to repeat, or empty for a new one
      default: ''
---
include:
  - project: $CI_PROJECT_PATH
    ref: $[[ inputs.${refInput} ]]
    file: /${nightlyFile}
variables:
  ${refVariable}: $[[ inputs.${refInput} ]]
  ${seedVariable}: $[[ inputs.${seedInput} ]]
END
}

# A separate index leaves your checkout unchanged.
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
blob=$(pipeline | git hash-object -w --stdin)
GIT_INDEX_FILE="$folder/index" git update-index --add --cacheinfo 100644 "$blob" "$file"
tree=$(GIT_INDEX_FILE="$folder/index" git write-tree)
commit=$(git commit-tree -m 'Run dsp every night [skip ci]' "$tree")
git push "$remote" "$commit:refs/heads/${branch}"
`;
}
