name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  RUST_VERSION: "1.100"

jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, the test command installs the browsers itself.
    container: rust:1.100-bookworm
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: Swatinem/rust-cache@v2
      - run: bash .ci/run
        env:
          # The runner sets HOME to a folder of another user, in which Firefox refuses to start as root.
          HOME: /root
      - name: Keep the screenshots of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: target/browser/*.png
          if-no-files-found: ignore
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: dist

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
      - run: rustup toolchain install "$RUST_VERSION" --profile minimal && rustup default "$RUST_VERSION"
      - uses: Swatinem/rust-cache@v2
      - run: cargo xtask test --quick

  pages:
    if: github.event_name == 'push' && github.ref == 'refs/heads/main'
    needs: test
    runs-on: ubuntu-latest
    container: rust:1.100-bookworm
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: Swatinem/rust-cache@v2
      - id: pages
        uses: actions/configure-pages@v6
      - name: Build the site with its URL, which link previews need
        run: cargo xtask build --site "$SITE"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5

  program:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
        include:
          # The program runs only where the C library is at least as new as the one that it was built with.
          - os: ubuntu-latest
            container: rust:bullseye
          # Otherwise the program needs VCRUNTIME140.dll, which Windows does not include.
          - os: windows-latest
            rustflags: -C target-feature=+crt-static
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
      - run: rustup toolchain install "$RUST_VERSION" --profile minimal && rustup default "$RUST_VERSION"
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
      - name: Build the program with the tested site inside
        run: cargo build --release --locked --bin faultline
        env:
          FAULTLINE_PAGE: dist
          RUSTFLAGS: ${{ matrix.rustflags }}
      - name: Pack it, because an artifact does not keep the permission to execute
        run: |
          mkdir faultline
          cp LICENSE-* dist/licences.txt faultline/
          if [ "$RUNNER_OS" = Windows ]; then
            cp target/release/faultline.exe faultline/
            7z a "faultline-$RUNNER_OS-$RUNNER_ARCH.zip" faultline
          else
            cp target/release/faultline faultline/
            tar czf "faultline-$RUNNER_OS-$RUNNER_ARCH.tar.gz" faultline
          fi
      - uses: actions/upload-artifact@v7
        with:
          name: program-${{ matrix.os }}
          path: faultline-*

  # Only the tests on Linux decide. If the program of one system cannot be built, the release has the others.
  release:
    if: ${{ !cancelled() && startsWith(github.ref, 'refs/tags/v') && needs.test.result == 'success' }}
    needs: [test, program]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: faultline-site
      - uses: actions/download-artifact@v8
        with:
          pattern: program-*
          merge-multiple: true
          path: programs
      - name: Attach the programs, the site, the single file and their licences to the release
        run: |
          shopt -s nullglob
          zip -qr faultline-site.zip faultline-site -x '*.br' '*.gz'
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --generate-notes
          gh release upload "$GITHUB_REF_NAME" programs/* faultline-site.zip faultline-site/{faultline.html,licences.txt} --clobber
