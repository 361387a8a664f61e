# Checks the notebook, and publishes it to the GitHub Pages of whoever owns this copy of it.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  # A deployment that has begun must finish. GitHub still drops the pushes that wait in between.
  cancel-in-progress: false

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install stable --profile minimal
      - run: rustup default stable
      - run: cargo book test

  publish:
    needs: check
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          # A card of the Anki deck has the date of its last commit. Old files are fetched only if they are needed.
          fetch-depth: 0
          filter: blob:none
      - run: rustup toolchain install stable --profile minimal
      - run: rustup default stable
      - uses: actions/cache@v6
        with:
          path: ~/.cargo/registry
          key: ${{ runner.os }}-${{ hashFiles('code/Cargo.lock') }}
      # Says where this copy will stand, and fails clearly where Pages is switched off.
      - id: pages
        uses: actions/configure-pages@v6
      # The grader's runtime, if the owner's log has a graded project in Python.
      - if: hashFiles('src/**/distsys/grader.wasm.gz') != ''
        run: python3 -m pip install wasmtime
      # With a PDF of each chapter. The job fails if one cannot be made, if solutions cannot be hidden safely, or if
      # Pyodide cannot be downloaded.
      - run: cargo book pdf
        env:
          # The runner's `chromium` cannot start its sandbox, but its Chrome can.
          CHROMIUM: google-chrome
          DISTSYS_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
          DISTSYS_SITE_URL: ${{ steps.pages.outputs.base_path }}/
          DISTSYS_ADDRESS: ${{ steps.pages.outputs.base_url }}/
          # Set these as variables of the repository; what is not set is as in book.toml.
          DISTSYS_SOLUTIONS: ${{ vars.DISTSYS_SOLUTIONS }}
          DISTSYS_SEED: ${{ vars.DISTSYS_SEED }}
          # With `none`, the notebook is published without Python in the page.
          DISTSYS_PYODIDE: ${{ vars.DISTSYS_PYODIDE }}
      # The API documentation, which has no sources if solutions are hidden.
      - run: cargo book doc
      - uses: actions/upload-pages-artifact@v5
        with:
          path: code/target/book
          # The site has only the dot-files that pages use or book.toml names.
          include-hidden-files: true
      - id: deployment
        uses: actions/deploy-pages@v5
