name: platforms
on: [push, pull_request]
permissions:
  contents: read
defaults:
  run:
    shell: bash

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci && npm start
      - name: Run the installed package twice
        run: |
          npm pack
          npm install --prefix ../project ./quorate-*.tgz
          node scripts/check-platform.js ../project ${{ matrix.os }}.txt
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}
          path: ${{ matrix.os }}.txt
      - run: npm test

  compare:
    needs: test
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v8
        with: { merge-multiple: true }
      - run: diff ubuntu-latest.txt macos-latest.txt
      - run: diff ubuntu-latest.txt windows-latest.txt
