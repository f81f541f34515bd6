name: Exhaustive tests

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    strategy:
      fail-fast: false
      matrix:
        part: [labs, shared, docs, browser, accessibility, layout, lessons, challenges, generators, serve, install, archive]
    runs-on: ubuntu-latest
    # As root on Debian, the test command installs the browsers itself.
    container: rust:1.100-bookworm
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
      - run: apt-get update && apt-get install -y --no-install-recommends python3-venv
      - name: Run one part
        run: |
          git config --global --add safe.directory '*'
          cargo xtask test --full "$PART"
        env:
          PART: ${{ matrix.part }}
          # The runner sets HOME to a folder of another user, in which Firefox refuses to start as root.
          HOME: /root
          # These keep the build within the runner's disk.
          CARGO_INCREMENTAL: "0"
          CARGO_PROFILE_DEV_DEBUG: "false"
      - name: Keep the screenshots of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ matrix.part }}
          path: target/browser/*.png
          if-no-files-found: ignore

  # Newcomers get the latest compiler from rustup.
  latest-rust:
    runs-on: ubuntu-latest
    container: rust:bookworm
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - run: cargo xtask test --quick
      # A new compiler has broken the splitting of the page before.
      - run: cargo xtask build
