name: release

on:
  push:
    branches: [main]

permissions:
  contents: write
  pull-requests: write
  # Required for npm provenance, which links each package to this repository and commit.
  id-token: write

concurrency: release

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: "24"
      - name: Install the pinned pnpm
        run: node scripts/pnpm.mjs --print-path >> "$GITHUB_PATH"
      - run: pnpm install --frozen-lockfile
      - run: pnpm build
      - run: pnpm check:packages
      # Opens the version bump pull request, or publishes once it is merged.
      - uses: changesets/action@v1
        with:
          version: pnpm release:version
          publish: pnpm release:publish
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
          # The action writes this token to .npmrc.
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
