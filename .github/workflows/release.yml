name: release

# Publishing to npm is a person's decision, so no push, tag or schedule starts this workflow.
on:
  workflow_dispatch:

permissions:
  contents: read
  # Required for npm provenance, which links each package to this repository and commit.
  id-token: write

concurrency: release

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: "24"
      # Later commits on main have the same version as the last release.
      - name: Check that this is a release's tag
        run: |
          tag="v$(node -p 'require("./package.json").version')"
          if [ "$GITHUB_REF" != "refs/tags/$tag" ]; then echo "start this workflow on the tag $tag" >&2; exit 1; fi
      - name: Install the pinned pnpm
        run: node scripts/pnpm.mjs --print-path >> "$GITHUB_PATH"
      - run: pnpm install --frozen-lockfile
      - run: pnpm build
      - run: pnpm check:packages
      - name: Publish
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        # Without the secret, npm's trusted publishing applies.
        run: |
          registry="$(npm config get registry)"
          if [ -n "$NPM_TOKEN" ]; then echo "${registry#https:}:_authToken=$NPM_TOKEN" >> ~/.npmrc; fi
          pnpm release:publish
