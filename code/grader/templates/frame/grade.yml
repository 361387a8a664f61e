# Grades every push and pull request. The job fails until your code passes all steps.
name: Grade

on: [push, pull_request]

permissions:
  contents: read

jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install stable --profile minimal
      - run: rustup default stable
      # Without a cache, Cargo would download the notebook's whole history for every push.
      - uses: actions/cache/restore@v6
        id: downloads
        with:
          path: |
            ~/.cargo/git/db
            ~/.cargo/registry
          key: downloads-${{ hashFiles('Cargo.lock') }}
          restore-keys: downloads-
      - run: cargo fetch
      # A step of its own, because plain actions/cache saves nothing if the grading fails.
      - uses: actions/cache/save@v6
        if: steps.downloads.outputs.cache-hit != 'true'
        with:
          path: |
            ~/.cargo/git/db
            ~/.cargo/registry
          key: ${{ steps.downloads.outputs.cache-primary-key }}
      - run: cargo test
