name: reference

on:
  release:
    types: [published]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency: reference

jobs:
  reference:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: "24"
      - name: Install the pinned pnpm
        run: node scripts/pnpm.mjs --print-path >> "$GITHUB_PATH"
      - run: pnpm install --frozen-lockfile
      - run: pnpm reference
      - uses: actions/upload-pages-artifact@v3
        with:
          path: tools/reference/dist
      - id: deployment
        uses: actions/deploy-pages@v4
