name: CI
on:
  push:
    branches: [main]
    # A release is published once the run of its tag is green.
    tags: ['v*']
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  ci:
    # The image has Python, Java, Docker and Chromium. .ci/run installs the servers under test.
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - uses: actions/setup-go@v6
        with:
          go-version-file: test/fixtures/antithesis/go.mod
          cache: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
          init-shell: none
      - name: Allow the namespaces that servers need
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Install the keys with which debootstrap verifies Debian
        run: sudo apt-get update -qq && sudo apt-get install -qq --yes debian-archive-keyring
      # Git refuses a checkout of another user, and some tests run servers as other users.
      - name: Give the checkout to root
        run: sudo chown -R root:root . && sudo chmod o+x "$HOME"
      # The public histories are not in the repository.
      - name: Run the checks
        env:
          FULL: ${{ (github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'yes' || '' }}
        run: sudo env "PATH=$PATH:$RUNNER_TEMP/bin" DSP_TEST_WITHOUT=histories bash .ci/run ${FULL:+--full}
      - name: Return the checkout, for the actions' clean-up
        if: always()
        run: sudo chown -R "$(id -u):$(id -g)" .
      # An artifact cannot have the colons and symbolic links of the run folders.
      - name: Pack the files of the failed tests
        if: failure()
        run: if [ -d test-failures ]; then tar -czf test-failures.tgz test-failures; fi
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-failures
          path: test-failures.tgz
          if-no-files-found: ignore
          retention-days: 14
  macos:
    # The README's two commands, with the machine's own Node and nothing else installed.
    runs-on: macos-15
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - name: The main job
        run: npm ci && npx dsp test --nemesis partition
      - name: The tests
        if: ${{ !cancelled() }}
        run: npm ci && npm test
