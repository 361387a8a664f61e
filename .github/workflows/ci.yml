# Checks every pull request. The other jobs take longer: they run only if the repository's variable DISTSYS_CI is
# `full`, and some of them if they are started by hand. pages.yml checks a push to main before it is published.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: "0 3 * * 0"

permissions:
  contents: read

env:
  # The Linux runner's `chromium` cannot start its sandbox, but its Chrome can. The other systems start no browser.
  CHROMIUM: /usr/bin/google-chrome

jobs:
  # The jobs of the next one: the gate for a pull request, and otherwise each part of the release tier. The compiled
  # modules may be stale between releases.
  parts:
    if: github.event_name == 'pull_request' || github.event_name == 'workflow_dispatch' || vars.DISTSYS_CI == 'full'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: list
        run: echo "names=$(.ci/run release --list | grep -vx modules | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  checks:
    needs: parts
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(github.event_name == 'pull_request' && '["gate"]' || needs.parts.outputs.names) }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # A pull request is checked out as a merge, whose first parent is the base. Some checks need the last release.
          fetch-depth: 0
      - run: rustup toolchain install stable --profile minimal --component rustfmt --component clippy
      - run: rustup default stable
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # `.ci/run` installs these only for root.
      - run: sudo apt-get update -q && sudo apt-get install -y -q --no-install-recommends poppler-utils valgrind webkit2gtk-driver xvfb xauth
      - if: matrix.part == 'oldest-python'
        uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            code/target/tools
          key: ${{ runner.os }}-${{ matrix.part }}-${{ hashFiles('code/Cargo.lock', '.ci/install-mdbook', '.ci/tools') }}
      - if: matrix.part == 'gate'
        run: .ci/pull-request HEAD^
      - if: matrix.part != 'gate'
        run: .ci/run release ${{ matrix.part }}

  # The long searches, once a week. They take hours, so they have a job of their own, with GitHub's highest limit.
  thorough:
    if: vars.DISTSYS_CI == 'full' && github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install stable --profile minimal
      - run: rustup default stable
      - run: sudo apt-get update -q && sudo apt-get install -y -q --no-install-recommends poppler-utils
      - run: .ci/install-mdbook
      - run: cargo book test --thorough

  # The live labs compiled anew, once a week.
  compiled:
    if: vars.DISTSYS_CI == 'full' && github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install stable --profile minimal --component rust-src
      - run: rustup default stable
      - run: cargo book labs --compare

  # One request a week to the real Rust Playground, which compiles readers' edits.
  playground:
    if: vars.DISTSYS_CI == 'full' && github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install stable --profile minimal
      - run: rustup default stable
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/run playground

  # The names of the graded projects, for the next job.
  projects:
    if: vars.DISTSYS_CI == 'full' && github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "names=$(basename -s .md code/grader/templates/about/*.md | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  # The graders must reject the mutants of the worked solutions. All together take hours, so each has its own job.
  mutants:
    needs: projects
    strategy:
      fail-fast: false
      matrix:
        project: ${{ fromJSON(needs.projects.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install stable --profile minimal
      - run: rustup default stable
      - run: cargo install cargo-mutants --locked
      - run: cargo book mutants --graders ${{ matrix.project }}

  # The next Rust, once a week, so that a change in Cargo is noticed before readers get it.
  beta:
    if: vars.DISTSYS_CI == 'full' && github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install beta --profile minimal
      - run: rustup default beta
      - run: .ci/install-mdbook
      - run: cargo book test --all
      - run: .ci/packages

  # All tests in the unpacked source archive, and the installations with optimisation, once a week.
  packages:
    if: vars.DISTSYS_CI == 'full' && github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install stable --profile minimal
      - run: rustup default stable
      - run: .ci/install-mdbook
      - run: .ci/packages --all

  # What readers do on other systems, and with the oldest compiler that is promised.
  readers:
    if: vars.DISTSYS_CI == 'full' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-latest, rust: stable }
          - { os: windows-latest, rust: stable }
          - { os: ubuntu-latest, rust: "1.100" }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install ${{ matrix.rust }} --profile minimal
      - run: rustup default ${{ matrix.rust }}
      - run: cargo book exercise 4 --seed 7
      - run: cargo book build
      - run: cargo book new fifo-link "../my link"
      # Nodes on real sockets and disks. Each is killed and starts again from its files.
      - shell: bash
        run: |
          bash code/net/tests/answers.sh cargo book cluster raft --dir "$RUNNER_TEMP/tcp"
          bash code/net/tests/answers.sh cargo book cluster raft --record --udp --dir "$RUNNER_TEMP/cluster"
          cargo book cluster raft --draw "$RUNNER_TEMP/run.svg" --dir "$RUNNER_TEMP/cluster"
      - run: cargo book test --all
