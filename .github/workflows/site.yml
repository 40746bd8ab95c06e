# Tests every change, publishes main to GitHub Pages, and attaches the built files to the release of a tag.
# Pages waits for the checks of .ci/run, and a tag for `cargo xtask test --full`. Several jobs share them.
# Pages has to be switched on once: Settings → Pages → Source: GitHub Actions.
name: Site

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: site-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  # The project's own version. In CI every lint is an error, and a newer compiler has new lints.
  RUSTUP_TOOLCHAIN: "1.100"
  # AppArmor stops the runner's `chromium`: https://github.com/actions/runner-images/issues/12096
  CHROMIUM: /usr/bin/google-chrome

# The runner is pinned, because a newer one has other browsers and another Python.
jobs:
  # This takes seconds, so a fork learns at once that Pages is off. The tests run anyway.
  address:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    permissions:
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.base_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6
      - if: failure()
        run: echo "::error title=GitHub Pages is off::Choose Settings → Pages → Source → GitHub Actions, then run this workflow again."

  scripts:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # Some of the recorders' packages have no wheels for the newest Python.
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
          cache: pip
          cache-dependency-path: topics/*/recorder/requirements.txt
      - uses: actions/setup-node@v6
        with:
          node-version-file: package.json
      - run: .ci/lint

  quick:
    if: github.ref_type != 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - uses: actions/setup-node@v6
        with:
          node-version-file: package.json
      - run: cargo xtask test

  pure:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - run: cargo xtask test --full --part pure

  # Builds the site once, for its address, and hands on the files that it has tested.
  page:
    needs: address
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - uses: actions/setup-node@v6
        with:
          node-version-file: package.json
      - env:
          PART: ${{ github.ref_type == 'tag' && 'page' || 'release' }}
          # Only main has an address. A tag's files work on any host.
          SITE_URL: ${{ needs.address.outputs.url }}
        run: >-
          cargo xtask test --part "$PART" --url "$SITE_URL"
          --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - if: needs.address.result == 'success'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - if: github.ref_type == 'tag'
        run: |
          cargo xtask package --from dist --out target/release-files
          cp dist/moving-parts.html target/release-files/
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v7
        with:
          name: release-files
          path: target/release-files
          if-no-files-found: error

  publish:
    if: github.ref == 'refs/heads/main'
    needs: [address, scripts, quick, page]
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  release:
    # Without a function such as cancelled(), GitHub would skip this job along with `address`.
    # A job that has timed out is `cancelled`, not `failure`.
    if: >-
      !cancelled() && github.ref_type == 'tag' && needs.scripts.result == 'success'
      && needs.pure.result == 'success' && needs.page.result == 'success'
    needs: [scripts, pure, page]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release-files
          path: release-files
      - name: Attach the files to the tag's release
        run: |
          gh release view "$TAG" > /dev/null || gh release create "$TAG" --verify-tag --generate-notes
          gh release upload "$TAG" release-files/* --clobber
