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
    strategy:
      fail-fast: false
      # One job for all areas would come close to GitHub's limit of six hours.
      matrix:
        selection: >-
          ${{ fromJSON(
          (github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
          && '["quick", "campaign", "checkers", "cli", "demo", "docker", "drivers", "explore",
          "products", "promises", "report", "runtimes", "services", "simulator", "verdicts"]'
          || '["quick"]') }}
    # The runner supplies only the kernel and Docker; .ci/in-container brings Debian and its servers.
    # A job's `container` would not do, because it gets the runner's Docker socket, and the tests
    # need a daemon that shares their files and network.
    runs-on: ubuntu-26.04
    timeout-minutes: ${{ matrix.selection == 'quick' && 60 || 240 }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Allow user namespaces, and load the modules that a container cannot load
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          sudo modprobe --all br_netfilter xfs
      # GitHub promises only 14 GB.
      - name: Free disk space for images and servers
        if: matrix.selection != 'quick'
        run: sudo rm -rf /usr/local/lib/android
      - name: Run the quick checks
        if: matrix.selection == 'quick'
        run: bash .ci/in-container
      - name: Run every test of the area
        if: matrix.selection != 'quick'
        env:
          AREA: ${{ matrix.selection }}
        run: bash .ci/in-container --full "$AREA"
      # An artifact cannot have the colons and symbolic links of the run folders.
      - name: Pack the files of the failed tests
        if: failure()
        run: if [ -d test-failures ]; then tar -czf test-failures.tgz test-failures; fi
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-failures-${{ matrix.selection }}
          path: test-failures.tgz
          if-no-files-found: ignore
          overwrite: true
          retention-days: 14
  macos:
    # The README's two commands, with nothing but Node installed.
    runs-on: macos-26
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: The main job
        run: npm ci && npx dsp test --nemesis partition
      - name: The tests
        if: ${{ !cancelled() }}
        run: npm ci && npm test
  pack:
    # Separate from `release`, so that no dependency's code runs with a token that can write.
    if: startsWith(github.ref, 'refs/tags/v')
    runs-on: ubuntu-26.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - name: Compare the tag with the version
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but package.json has the version $version"
            exit 1
          fi
      - run: npm ci && npm pack
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: dsp-harness-*.tgz
          if-no-files-found: error
          overwrite: true
  release:
    # dsp is released for Linux, so a failure on macOS does not hold a release back.
    needs: [ci, pack]
    runs-on: ubuntu-26.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: package
      # Safe to repeat: it completes a draft that a failed attempt left, and never replaces a
      # published file, whose checksum is in users' lock files.
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          tag=$GITHUB_REF_NAME
          file=dsp-harness-${tag#v}.tgz
          # Unlike `gh release view`, the list tells a missing release from a failed request.
          is_draft=$(gh release list --limit 1000 --json tagName,isDraft \
            --jq '.[] | select(.tagName == env.GITHUB_REF_NAME) | .isDraft')
          if [ -z "$is_draft" ]; then
            case $tag in *-*) is_prerelease=true ;; *) is_prerelease=false ;; esac
            gh release create "$tag" "$file" --verify-tag --prerelease="$is_prerelease" \
              --title "dsp ${tag#v}" --notes "$GITHUB_SERVER_URL/$GH_REPO/blob/$tag/CHANGELOG.md"
          elif [ "$is_draft" = true ]; then
            gh release upload "$tag" "$file" --clobber
            gh release edit "$tag" --draft=false
          else
            assets=$(gh release view "$tag" --json assets --jq '.assets[].name')
            grep -qxF "$file" <<<"$assets" || gh release upload "$tag" "$file"
          fi
